package org.posthouse.fulltext.documents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.posthouse.files.TemporaryFiles;

/// The command line of the child: the node's own Java and class path, without its priority and capabilities.
final class ParserCommand {
    private ParserCommand() {}

    static List<String> of(ParserLimits limits) {
        List<String> command = new ArrayList<>();
        if (!Boolean.getBoolean("posthouse.priority.keep")) {
            addIfInstalled(command, "/usr/bin/nice", "-n", "15");
        }
        addIfInstalled(
                command, "/usr/bin/setpriv", "--no-new-privs", "--inh-caps=-net_admin,-net_raw,-net_bind_service");
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms16m",
                "-Xmx" + limits.heapMegabytes() + "m",
                "-XX:MaxMetaspaceSize=128m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders",
                "-XX:TieredStopAtLevel=1",
                // It leaves no files behind, and its standard output is for answers only.
                "-XX:-UsePerfData",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+SuppressFatalErrorMessage",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Djava.io.tmpdir=" + TemporaryFiles.folder(),
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-Djava.awt.headless=true",
                // Every node formats a sheet's numbers and dates alike.
                "-Duser.language=en",
                "-Duser.country=US",
                "-Duser.timezone=UTC",
                "-cp",
                System.getProperty("java.class.path"),
                ParserMain.class.getName()));
        return command;
    }

    private static void addIfInstalled(List<String> command, String... wrapper) {
        if (Files.isExecutable(Path.of(wrapper[0]))) {
            command.addAll(List.of(wrapper));
        }
    }
}
