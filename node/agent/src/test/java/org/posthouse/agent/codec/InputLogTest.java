package org.posthouse.agent.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputLogTest {
    @Test
    void aFileEndsByTheAgeOfItsFirstLineWithoutACoordinator(@TempDir Path folder) throws IOException {
        Path old = Files.writeString(folder.resolve("inputs-1000.jsonl"), "{}");
        Path newer = Files.writeString(folder.resolve("inputs-2000.jsonl"), "{}");

        InputLog.expire(folder, InputLog.AGE_MAX.toMillis() + 1_500);

        assertThat(old).doesNotExist();
        assertThat(newer).exists();
    }
}
