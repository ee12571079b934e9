package org.posthouse.mailauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NativeSignerTest {
    @BeforeEach
    void library() {
        assumeTrue(NativeSigner.present(), "OpenSSL 3 is not installed (Debian: libssl3)");
    }

    @Test
    void signaturesEqualThoseMadeInJava() {
        for (DkimKey key : List.of(ChecksFixture.KEY, DkimKey.makeEd25519("example.org", "ed"))) {
            IntStream.of(0, 1, 32, 700, 701, 702, 300_000).parallel().forEach(length -> {
                byte[] data = new byte[length];
                new Random(length).nextBytes(data);
                assertThat(NativeSigner.sign(key.key(), data).orElseThrow()).isEqualTo(key.signInJava(data));
            });
        }
    }

    @Test
    void aKeyThatOpenSslRefusesIsLeftToJava() throws GeneralSecurityException {
        PrivateKey cannotSign =
                KeyPairGenerator.getInstance("X25519").generateKeyPair().getPrivate();
        assertThat(NativeSigner.sign(cannotSign, new byte[1])).isEmpty();
        assertThat(NativeSigner.sign(ChecksFixture.KEY.key(), new byte[1])).isPresent();
    }
}
