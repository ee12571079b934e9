package org.posthouse.services;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.posthouse.agent.FormatHold;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.services.machine.Build;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's part in `upgrade`. Earlier and later releases ask it too: add to it, change nothing.
public final class UpgradeService implements Feature {
    public static final LinkCall<Step, Answer> CALL = LinkCall.of(
                    "upgrade", RequestCodec.field("step", Step::name, Step::valueOf), Codec.json(Answer.class))
            .from(LinkServices::operators)
            .within(Duration.ofMinutes(2));

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeService.class);

    private final Build running;
    private final Optional<String> launcher = Optional.ofNullable(System.getenv(Build.INSTALLED));
    private final LocalNode node;
    private final Supplier<FormatHold> hold;

    public enum Step {
        /// Only answer.
        TELL,
        /// Also find out what is installed.
        INSPECT,
        /// Hold the format and end, to be started with what is installed.
        RESTART,
        /// Let the new format be switched on.
        FINISH
    }

    /// @param installed known after [Step#INSPECT] only
    /// @param supervised whether it is started again when it ends
    /// @param clusterLevel the format in use; 0 if it does not know
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Answer(Build running, Build installed, boolean supervised, int clusterLevel) {
        /// Stands for a node that is down, or of a release without this service.
        public static final Answer NONE = new Answer(Build.UNKNOWN, Build.UNKNOWN, false, 0);
    }

    public UpgradeService(LocalNode node, Supplier<FormatHold> hold) throws IOException {
        this.running = Build.own();
        this.node = node;
        this.hold = hold;
    }

    @Override
    public List<Offer> calls() {
        return List.of(CALL.answeredBy((caller, step) -> answer(caller.peer(), step)));
    }

    private Answer answer(String from, Step step) throws IOException {
        int level = node.image().created() ? node.image().featureLevel() : 0;
        Build installed = Build.UNKNOWN;
        switch (step) {
            case TELL -> {}
            case INSPECT -> installed = launcher.map(Build::at).orElse(installed);
            case RESTART -> restart(from, level);
            case FINISH -> hold.get().release();
        }
        return new Answer(running, installed, launcher.isPresent(), level);
    }

    private void restart(String from, int level) throws IOException {
        if (launcher.isEmpty() || level == 0) {
            throw new IOException(launcher.isEmpty() ? "nothing would start it again" : "it is still starting");
        }
        FormatHold.write(node.folder(), level);
        LOG.info("Restarting with the installed program, as requested by {}.", from);
        // After the answer has left.
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> System.exit(0));
    }
}
