package org.posthouse.migration;

import java.io.IOException;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.mailstore.MailStore;

/// What imports need of the node that they run on.
public interface ImportNode {
    /// As this node has it.
    ClusterImage image();

    /// Has a command decided; [#image] is the newest afterwards.
    Reply submit(Command command) throws IOException;

    /// Whether it is the coordinator.
    boolean coordinates();

    /// Empty unless it owns the virtual server.
    Optional<MailStore> store(String virtualServer);

    /// Whether it serves the user by IMAP or POP3.
    boolean hasSessions(String user);

    /// Encrypts a password for the registry.
    String seal(String secret) throws IOException;

    /// The inverse.
    String open(String sealed) throws IOException;
}
