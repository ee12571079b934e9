package org.posthouse.app;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.posthouse.clock.TrustedClock;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.jobs.Background;
import org.posthouse.jobs.Tick;
import org.posthouse.replication.Durable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the lines of log files by their age. Logback would look only when a line is written.
final class LogExpiry {
    private static final Duration LINE_AGE_MAX = Duration.ofDays(30);
    private static final Duration ROLLED_AFTER = Duration.ofDays(7);
    /// Counted from a file's last line. With the time to roll it, that leaves a day to spare.
    private static final Duration DELETED_AFTER = Duration.ofDays(22);

    private LogExpiry() {}

    static void start() {
        appender()
                .ifPresent(log -> new Tick(
                                "log-expiry",
                                DiagnosticFiles.LOOK_EVERY,
                                () -> expire(
                                        Path.of(log.getFile()),
                                        log::rollover,
                                        TrustedClock.system().earliest()))
                        .start(Background.system(), () -> false));
    }

    /// Empty if the log goes to standard error.
    private static Optional<RollingFileAppender<?>> appender() {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                        && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("FILE")
                                instanceof RollingFileAppender<?> file
                ? Optional.of(file)
                : Optional.empty();
    }

    static void expire(Path log, Runnable roll, Instant now) throws IOException {
        if (isOld(log, now)) {
            roll.run();
        }
        deleteRolled(log.toAbsolutePath().getParent(), log.getFileName() + ".[0-9]", now);
    }

    /// The same for what outside programs have printed into a node's `log/`. Those files are opened for each write.
    static void expireOfPrograms(Path folder, Instant now) throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        String own = appender()
                .map(log -> Path.of(log.getFile()).getFileName().toString())
                .orElse("");
        for (Path log : Durable.list(folder)) {
            String name = log.getFileName().toString();
            if (name.endsWith(".log") && !name.equals(own) && !name.equals("console.log") && isOld(log, now)) {
                Files.move(log, folder.resolve(name + ".1"), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        deleteRolled(folder, "*.log.1", now);
    }

    private static boolean isOld(Path log, Instant now) throws IOException {
        var open = Files.readAttributes(log, BasicFileAttributes.class);
        return open.size() > 0 && open.creationTime().toInstant().isBefore(now.minus(ROLLED_AFTER));
    }

    private static void deleteRolled(Path folder, String glob, Instant now) throws IOException {
        try (DirectoryStream<Path> rolled = Files.newDirectoryStream(folder, glob)) {
            for (Path file : rolled) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(DELETED_AFTER))) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    static Remainder remainder(Instant now) {
        String what = "logs of nodes and front ends";
        String why = "they name addresses and logins, but no message text";
        return appender().isPresent()
                ? new Remainder(what, Optional.of(now.plus(LINE_AGE_MAX)), why)
                : new Remainder(what, Optional.empty(), why + "; the system's journal decides how long they stay");
    }
}
