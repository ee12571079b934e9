import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.spi.ToolProvider;

/// Runs the compilations of one Maven build in one JVM, so that javac stays warm. The script `javac`
/// beside this file starts it, and writes the number N of each request into the pipe `requests`. The server compiles
/// with the file `N.arguments`, and answers in `N.output` and `N.status`.
public final class CompileServer {
    private static final int CRASHED = 4;

    private CompileServer() {}

    /// @param arguments the folder of the pipe, and the process id of Maven
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        ProcessHandle.of(Long.parseLong(arguments[1])).orElseThrow().onExit().thenRun(() -> System.exit(0));
        // The pipe is opened for writing too, so that it has no end between two requests.
        try (var pipe = new RandomAccessFile(folder.resolve("requests").toFile(), "rw");
                var requests = new BufferedReader(new FileReader(pipe.getFD()))) {
            requests.lines().forEach(number -> new Thread(() -> answer(folder, number)).start());
        }
    }

    private static void answer(Path folder, String number) {
        try {
            var output = new StringWriter();
            var printer = new PrintWriter(output);
            int status = ToolProvider.findFirst("javac")
                    .orElseThrow()
                    .run(printer, printer, "@" + folder.resolve(number + ".arguments"));
            Files.writeString(folder.resolve(number + ".output"), output.toString());
            Path part = Files.writeString(folder.resolve(number + ".part"), Integer.toString(status));
            Files.move(part, folder.resolve(number + ".status"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException | Error e) {
            // Every waiting request notices that the server has ended, and shows this trace.
            System.getLogger("javac").log(System.Logger.Level.ERROR, "The compilation has crashed.", e);
            System.exit(CRASHED);
        }
    }
}
