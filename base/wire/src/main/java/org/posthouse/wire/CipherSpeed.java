package org.posthouse.wire;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Comparator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Which ciphers of TLS, and whose hashes, are fast in this process. AES-GCM is four times as fast as ChaCha20 where
/// the JVM has the processor's instructions for it and optimises; else, as in sample clusters, a fifth as fast.
public final class CipherSpeed {
    private static final boolean AES_IS_FAST = aesIsFast();

    private static final int WARM_UP_RECORDS = 20_000;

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

    /// Gets AES-GCM and SHA-256 compiled, in about 0.2 s. The JVM counts calls, not bytes, so otherwise the first
    /// 40 MB of a transfer are encrypted without the processor's instructions.
    public static void warmUp() {
        if (!AES_IS_FAST) {
            return;
        }
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            SecretKeySpec key = new SecretKeySpec(new byte[32], "AES");
            ByteBuffer plain = ByteBuffer.allocate(40);
            ByteBuffer sealed = ByteBuffer.allocate(64);
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (int i = 0; i < WARM_UP_RECORDS; i++) {
                digest.update(sealed.array());
                GCMParameterSpec nonce = new GCMParameterSpec(
                        128, ByteBuffer.allocate(12).putInt(i).array());
                cipher.init(Cipher.ENCRYPT_MODE, key, nonce);
                cipher.doFinal(plain.clear(), sealed.clear());
                cipher.init(Cipher.DECRYPT_MODE, key, nonce);
                cipher.doFinal(sealed.flip(), plain.clear());
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM or SHA-256 is not available", e);
        }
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
