package org.posthouse.feature;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.posthouse.cluster.ResourceType;
import org.posthouse.link.LinkServices;

/// The features of one node, in the order in which they start.
public final class Features {
    private final LocalNode node;
    private final List<Feature> all = new ArrayList<>();
    private final Set<Feature> late = Collections.newSetFromMap(new IdentityHashMap<>());

    public Features(LocalNode node) {
        this.node = node;
    }

    /// Adds a feature and returns it.
    public <F extends Feature> F add(F feature) {
        all.add(feature);
        return feature;
    }

    /// Adds a feature that cannot answer while the node is starting. Its calls are offered once it has started.
    public <F extends Feature> F addLate(F feature) {
        late.add(feature);
        return add(feature);
    }

    /// Returns the features that have a type, such as those with delivery steps.
    public <T> List<T> ofType(Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// Offers the calls of all features but the late ones. Runs before the node starts.
    public void offerCalls(LinkServices services) {
        all.stream().filter(feature -> !late.contains(feature)).forEach(feature -> offer(feature, services));
    }

    private static void offer(Feature feature, LinkServices services) {
        feature.calls().forEach(offer -> offer.register(services));
    }

    public List<ResourceType<ServiceContext>> resourceTypes() {
        return all.stream().flatMap(feature -> feature.resourceTypes().stream()).toList();
    }

    public void beforeLeaving(String virtualServer) {
        all.forEach(feature -> feature.beforeLeaving(virtualServer));
    }

    /// Starts each feature and its ticks, which run until the node stops.
    public void start(LinkServices services) throws IOException {
        for (Feature feature : all) {
            feature.start();
            if (late.contains(feature)) {
                offer(feature, services);
            }
            feature.ticks().forEach(tick -> tick.start(node.background(), node::stopped));
        }
    }
}
