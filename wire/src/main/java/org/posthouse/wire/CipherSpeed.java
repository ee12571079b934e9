package org.posthouse.wire;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Comparator;

/// Which ciphers of TLS, and whose hashes, are fast in this process. AES-GCM is four times as fast as ChaCha20 where
/// the JVM has the processor's instructions for it and optimises; else, as in sample clusters, a fifth as fast.
public final class CipherSpeed {
    private static final boolean AES_IS_FAST = aesIsFast();

    private CipherSpeed() {}

    /// Whether the JDK's ciphers and hashes use what the processor has for them; else those written in Java are faster.
    public static boolean processorHelps() {
        return AES_IS_FAST;
    }

    /// Cipher suites with the fast ones first, else in the order given. The end that accepts a connection decides.
    public static String[] fastestFirst(String... suites) {
        Comparator<String> slowLast = Comparator.comparing((String suite) -> suite.contains("CHACHA20") == AES_IS_FAST);
        return Arrays.stream(suites).sorted(slowLast).toArray(String[]::new);
    }

    private static boolean aesIsFast() {
        HotSpotDiagnosticMXBean machine = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        try {
            return machine != null
                    && machine.getVMOption("TieredStopAtLevel").getValue().equals("4")
                    && machine.getVMOption("UseAES").getValue().equals("true");
        } catch (IllegalArgumentException _) {
            return false; // another JVM, which has no such option
        }
    }
}
