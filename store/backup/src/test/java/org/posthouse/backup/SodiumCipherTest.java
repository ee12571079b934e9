package org.posthouse.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.FunctionDescriptor;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.wire.SodiumLibrary;

/// Nodes with and without libsodium must read each other's backups.
class SodiumCipherTest {
    private static final int CHUNK = 64 << 10;

    @BeforeEach
    void needsTheLibrary() {
        assumeTrue(
                SodiumLibrary.function("sodium_init", FunctionDescriptor.ofVoid())
                        .isPresent(),
                "libsodium is not installed");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 15, 16, 17, 64, 1_000, CHUNK})
    void agreesWithTheJdk(int length) throws GeneralSecurityException {
        byte[] plain = bytes(length);
        byte[] sealed = init(Cipher.getInstance(SodiumCipher.ALGORITHM), Cipher.ENCRYPT_MODE)
                .doFinal(plain);
        assertThat(sodium(Cipher.ENCRYPT_MODE).doFinal(plain)).isEqualTo(sealed);
        assertThat(sodium(Cipher.DECRYPT_MODE).doFinal(sealed)).isEqualTo(plain);
    }

    @Test
    void inputAndOutputMayOverlap() throws GeneralSecurityException {
        byte[] shared = bytes(2_000);
        byte[] sealed = sodium(Cipher.ENCRYPT_MODE).doFinal(shared, 3, 1_000);
        int length = sodium(Cipher.ENCRYPT_MODE).doFinal(shared, 3, 1_000, shared, 10);
        assertThat(Arrays.copyOfRange(shared, 10, 10 + length)).isEqualTo(sealed);
    }

    @Test
    void refusesEveryChangedByteAndEveryTruncation() throws GeneralSecurityException {
        byte[] sealed = sodium(Cipher.ENCRYPT_MODE).doFinal(bytes(40));
        for (int at = 0; at < sealed.length; at++) {
            byte[] changed = sealed.clone();
            changed[at] ^= 1;
            byte[] cut = Arrays.copyOf(sealed, at);
            assertThatThrownBy(() -> sodium(Cipher.DECRYPT_MODE).doFinal(changed))
                    .isInstanceOf(AEADBadTagException.class);
            assertThatThrownBy(() -> sodium(Cipher.DECRYPT_MODE).doFinal(cut)).isInstanceOf(AEADBadTagException.class);
        }
    }

    @Test
    void refusesAShortBufferAndASecondUseOfTheNonce() throws GeneralSecurityException {
        Cipher cipher = sodium(Cipher.ENCRYPT_MODE);
        assertThatThrownBy(() -> cipher.doFinal(bytes(10), 0, 10, new byte[25]))
                .isInstanceOf(ShortBufferException.class);
        assertThat(cipher.doFinal()).hasSize(16);
        assertThatThrownBy(cipher::doFinal).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK})
    void filesOfEitherCipherAreReadByBoth(int length) throws IOException {
        BackupKey key = BackupKey.generate();
        List<Optional<Provider>> ciphers = List.of(SodiumCipher.PROVIDER, Optional.empty());
        for (Optional<Provider> writer : ciphers) {
            var sealed = new ByteArrayOutputStream();
            try (OutputStream out = key.encrypting(sealed, writer)) {
                out.write(bytes(length));
            }
            for (Optional<Provider> reader : ciphers) {
                var file = Channels.newChannel(new ByteArrayInputStream(sealed.toByteArray()));
                try (InputStream in = key.decrypting(file, reader)) {
                    assertThat(in.readAllBytes()).isEqualTo(bytes(length));
                }
            }
        }
    }

    private static Cipher sodium(int mode) throws GeneralSecurityException {
        return init(Cipher.getInstance(SodiumCipher.ALGORITHM, SodiumCipher.PROVIDER.orElseThrow()), mode);
    }

    private static Cipher init(Cipher cipher, int mode) throws GeneralSecurityException {
        cipher.init(mode, new SecretKeySpec(bytes(32), "ChaCha20"), new IvParameterSpec(bytes(12)));
        return cipher;
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }
}
