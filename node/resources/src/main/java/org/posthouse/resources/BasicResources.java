package org.posthouse.resources;

import java.nio.file.Path;
import java.util.List;
import org.posthouse.cluster.ResourceType;
import org.posthouse.feature.Feature;
import org.posthouse.feature.ServiceContext;

/// The resource types that need nothing but the machine: the system attendant, outside programs and IP addresses.
///
/// @param folder the node's data folder
public record BasicResources(Path folder) implements Feature {
    @Override
    public List<ResourceType<ServiceContext>> resourceTypes() {
        return List.of(
                new SystemAttendant(),
                new GenericService(folder.resolve("log"), folder.resolve("run")),
                new IpAddress());
    }
}
