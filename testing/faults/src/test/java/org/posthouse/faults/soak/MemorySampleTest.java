package org.posthouse.faults.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class MemorySampleTest {
    @Test
    void readsWhatJcmdPrints() throws IOException {
        assertThat(MemorySample.parse("""
                Total number of mappings: 323
                Total: reserved=7806582KB, committed=210002KB
                       malloc: 45550KB #116898, peak=68866KB #116851
                -                 Java Heap (reserved=6172672KB, committed=53248KB)
                -                      Code (reserved=255581KB, committed=24405KB)
                Resident Set Size: 212668K (peak: 212669K) (anon: 186012K, file: 26656K, shmem: 0K)
                C-Heap outstanding allocations: 53653K, retained: 23834K
                Total        195027       16304016
                """))
                .isEqualTo(new MemorySample(212_668, 15_921, 53_248, 156_754, 24_405, 8_103, 23_834));
    }

    @Test
    void aMissingFigureIsAnError() {
        assertThatThrownBy(() -> MemorySample.parse("No such process")).isInstanceOf(IOException.class);
    }
}
