package org.posthouse.cli;

import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.Extension;
import org.posthouse.testkit.RsaKey;

/// Has this JVM take its new RSA keys from [RsaKey]. Each new domain gets one for DKIM, and without the optimising
/// compiler a real one takes two seconds. JUnit finds this class as a service.
public final class KnownRsaKeys implements Extension {
    private static final AtomicInteger MADE = new AtomicInteger();

    static {
        Provider provider = new Provider("KnownRsaKeys", "1", "RSA keys for tests") {};
        provider.put("KeyPairGenerator.RSA", Generator.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    /// Leaves other sizes than 2,048 bits to the JDK.
    public static final class Generator extends KeyPairGeneratorSpi {
        @Override
        public void initialize(int bits, SecureRandom random) {
            if (bits != 2048) {
                throw new IllegalArgumentException("no known key has " + bits + " bits");
            }
        }

        @Override
        public KeyPair generateKeyPair() {
            return RsaKey.numbered(MADE.getAndIncrement());
        }
    }
}
