package org.posthouse.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMemoryTest {
    @TempDir
    private Path folder;

    /// A replica that was forgotten would be made anew, empty, under the id with which it has voted.
    @Test
    void groupsThatAreHeldAndDroppedSideBySideAreAllRemembered() throws Exception {
        NodeMemory memory = new NodeMemory(folder);
        memory.begin(1);
        List<Callable<String>> duties = IntStream.range(0, 32)
                .<Callable<String>>mapToObj(number -> () -> {
                    memory.hold("gone" + number, 1, false);
                    memory.hold("vs" + number, 1, false);
                    memory.drop("gone" + number);
                    return "vs" + number;
                })
                .toList();
        List<String> held = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(duties.size())) {
            for (Future<String> duty : threads.invokeAll(duties)) {
                held.add(duty.get());
            }
        }
        assertThat(new NodeMemory(folder).held()).containsOnlyKeys(held);
    }
}
