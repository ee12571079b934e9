package org.posthouse.directory;

import java.io.IOException;
import java.time.Duration;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.ProviderCommand;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.feature.LocalNode;
import org.posthouse.link.call.Codec;
import org.posthouse.wire.LogText;

/// What the clients of identity providers share on a node.
///
/// @param secrets decrypts a secret of the [Providers]
/// @param wrongPasswords what the directory has rejected lately, at any node
record ProviderContext(LocalNode node, Codec.Conversion<String, String> secrets, WrongPasswords wrongPasswords) {
    private static final Duration SUBMIT_WITHIN = Duration.ofSeconds(30);

    ClusterImage image() {
        return node.image();
    }

    Providers providers() {
        return image().directory().providers();
    }

    String open(String sealed) throws IOException {
        return secrets.apply(sealed);
    }

    /// Has a command carried out; [#image] shows it when this returns.
    ///
    /// @throws IOException if it is refused, or not answered in time
    void submit(ProviderCommand command, Duration deadline) throws IOException {
        Reply reply = node.submit(command, deadline);
        if (!reply.accepted()) {
            throw new IOException(reply.message());
        }
        var _ = node.newestImage(deadline);
    }

    /// Has a command carried out for which no client waits.
    void submit(ProviderCommand command) throws IOException {
        submit(command, SUBMIT_WITHIN);
    }

    /// Makes `status` report a problem, or clears it if the reason is `""`.
    void note(long revision, Providers.Kind kind, String reason) throws IOException {
        String line = LogText.escaped(reason.substring(0, Math.min(reason.length(), 1000)));
        if (!providers().problem(kind).map(Providers.Problem::reason).orElse("").equals(line)) {
            submit(new ProviderCommand.NoteProviderProblem(revision, kind, line));
        }
    }
}
