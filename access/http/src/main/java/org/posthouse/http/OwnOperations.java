package org.posthouse.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;

/// Runs an operation for a user, who may touch only their own address.
public interface OwnOperations {
    /// Returns what the command prints with `--json`.
    ///
    /// @throws Problem if the operation is refused or fails
    JsonNode runOwn(String user, InetAddress client, String name, ObjectNode arguments);
}
