package org.posthouse.services.scanning;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.Setting;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.flow.Scanning;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.delivery.scanning.ScanPolicies;
import org.posthouse.delivery.scanning.ServerScanner;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.ServiceContext;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.quarantine.Quarantine;
import org.posthouse.scan.Engines;
import org.posthouse.scan.Scanner;
import org.posthouse.scan.WatchedEngine;

/// The resource type `content-scanner`, and what each virtual server scans with on this node. The image says which
/// engines there are, not what happens to be online, so there is no moment in which mail passes without one.
public final class ContentScanners implements ResourceType<ServiceContext> {
    static final ResourceTypeFacts FACTS = ResourceTypeFacts.of(
            Scanning.TYPE,
            "An engine that scans mail before it is accepted: for viruses, for spam, or by local rules.",
            false,
            false,
            Engines.PROPERTIES.stream().map(Setting::live).toList());

    private final LocalNode node;
    private final Function<MailStore, Quarantine> quarantines;
    private final SpoolSpace spools;
    private final Path scratch;
    private final Map<Long, EngineResource> opened = new ConcurrentHashMap<>();
    private final Map<Quarantine, Scanner> scanners = new ConcurrentHashMap<>();

    /// @param scratch for engines' temporary files
    public ContentScanners(
            LocalNode node, Function<MailStore, Quarantine> quarantines, SpoolSpace spools, Path scratch) {
        this.node = node;
        this.quarantines = quarantines;
        this.spools = spools;
        this.scratch = scratch;
    }

    @Override
    public ResourceTypeFacts facts() {
        return FACTS;
    }

    @Override
    public ResourceType.Resource open(ServiceContext context) {
        EngineResource resource =
                new EngineResource(context, node, scratch, closed -> opened.remove(context.made(), closed));
        opened.put(context.made(), resource);
        return resource;
    }

    static List<VirtualServer.Resource> engines(ClusterImage image, String virtualServer) {
        VirtualServer server = image.virtualServers().get(virtualServer);
        return server == null ? List.of() : Scanning.enginesOf(server);
    }

    /// Empty for a virtual server without engines. May wait for an engine's first trial.
    ///
    /// @throws StoreException `NOT_OPEN` while the node is starting, and cannot tell
    public Optional<ServerScanner> of(String virtualServer, MailStore store) {
        return Optional.of(forDelivery(virtualServer, store))
                .filter(scanner -> !scanner.engines().isEmpty());
    }

    /// Also without engines: a retry must end as its first attempt did.
    public ServerScanner forDelivery(String virtualServer, MailStore store) {
        ClusterImage image = node.image();
        if (!image.created()) {
            throw new StoreException(StoreException.Kind.NOT_OPEN, "the node is still starting");
        }
        List<VirtualServer.Resource> engines = engines(image, virtualServer);
        Quarantine quarantine = quarantines.apply(store);
        return new ServerScanner(
                scanners.computeIfAbsent(quarantine, _ -> new Scanner(quarantine.verdicts())),
                engines.stream().map(this::engine).toList(),
                engines.stream().map(ContentScanners::fingerprint).toList(),
                new ScanPolicies(image),
                quarantine,
                spools);
    }

    private WatchedEngine engine(VirtualServer.Resource resource) {
        return Optional.ofNullable(opened.get(resource.made()))
                .flatMap(EngineResource::run)
                .map(EngineRun::engine)
                .orElseGet(() -> EngineRun.offline(resource));
    }

    private static String fingerprint(VirtualServer.Resource engine) {
        return Long.toHexString(
                UUID.nameUUIDFromBytes(engine.properties().toString().getBytes(UTF_8))
                        .getLeastSignificantBits());
    }
}
