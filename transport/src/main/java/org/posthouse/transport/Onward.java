package org.posthouse.transport;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.link.Link;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Queued;
import org.posthouse.mailstore.StoreException;
import org.posthouse.smtp.Answer;
import org.posthouse.smtp.HandOver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a queued message to mailboxes of one virtual server: into its store, if this node owns it, else over a
/// link to whoever does.
final class Onward {
    private static final Logger LOG = LoggerFactory.getLogger(Onward.class);
    private static final Duration ATTEMPT = Duration.ofSeconds(10);
    private static final int BLOCK_BYTES = 32 << 10;

    private final MailStore from;
    private final Ways ways;

    Onward(MailStore from, Ways ways) {
        this.from = from;
        this.ways = ways;
    }

    /// Tries once.
    ///
    /// @return the answer; empty if there is none yet
    Optional<Answer> bring(Queued message, String virtualServer, List<String> users) {
        HandOver.Message sent = new HandOver.Message(
                message.deliveryId(),
                virtualServer,
                message.sender(),
                users,
                message.stamp(),
                message.length(),
                message.attributes(),
                out -> copy(message, out));
        try {
            Optional<MailStore> here = ways.here(virtualServer);
            if (here.isPresent()) {
                // What is in its own queue has come through its own door.
                return HandOver.to(
                        here.get(),
                        ways.outgoing(),
                        here.get().equals(from) ? Optional.empty() : ways.scanner(virtualServer, here.get()),
                        sent);
            }
            Optional<Link> owner = ways.owner(virtualServer);
            return owner.isEmpty() ? Optional.empty() : HandOver.to(owner.get(), sent, ATTEMPT);
        } catch (StoreException | IOException e) {
            LOG.info("{} is not at {} yet: {}", message.deliveryId(), virtualServer, e.toString());
            return Optional.empty();
        }
    }

    private void copy(Queued message, OutputStream out) throws IOException {
        try (MailStore.Body body = from.bodies().open(message.bodyId());
                InputStream in = body.stream(0, message.length())) {
            byte[] block = new byte[BLOCK_BYTES];
            for (int taken = in.read(block); taken >= 0; taken = in.read(block)) {
                out.write(block, 0, taken);
            }
        }
    }
}
