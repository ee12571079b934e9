package org.posthouse.wire;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a server shows to mail clients in TLS: a certificate chain and its key. TLS 1.2 and 1.3 only (RFC 8996). From
/// files it is read anew when they have changed, so that a renewed certificate needs no restart.
public final class TlsIdentity {
    /// Key of the listeners that mail clients connect to.
    public static final String SERVER_KEY_FILE = "server.key";

    /// Certificate of those listeners, and the authority's.
    public static final String SERVER_CHAIN_FILE = "server.pem";

    /// Key and chain from ACME, in a folder of certificates.
    public static final String ACME_FILE = "acme.pem";

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final String STATE = "unix:ino,ctime,size";
    private static final Logger LOG = LoggerFactory.getLogger(TlsIdentity.class);

    private final Optional<Supplier<Source>> files;
    private volatile Shown shown;
    private volatile List<Object> read = List.of();

    private record Source(Path certificates, Path key) {
        /// Changes when one of them does, or its owner or permissions.
        List<Object> state() {
            try {
                return List.of(Files.readAttributes(certificates, STATE), Files.readAttributes(key, STATE));
            } catch (IOException e) {
                return List.of(e.toString());
            }
        }
    }

    /// What one connection is shown.
    ///
    /// @param context for layering TLS over its socket
    /// @param chain own certificate first
    record Shown(SSLContext context, List<X509Certificate> chain) {
        private static Shown of(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
            char[] password = new char[0];
            KeyStore store = Pem.emptyStore();
            store.setKeyEntry("server", key, password, chain.toArray(new Certificate[0]));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[0], null); // clients show no certificate
            return new Shown(context, List.copyOf(chain));
        }
    }

    private TlsIdentity(Optional<Supplier<Source>> files, Shown shown) {
        this.files = files;
        this.shown = shown;
    }

    /// From a key and its chain, own certificate first.
    ///
    /// @throws GeneralSecurityException if the two do not fit together or the algorithm is unknown here
    public TlsIdentity(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
        this(Optional.empty(), Shown.of(key, chain));
    }

    /// From PEM files: the certificate's chain (own certificate first) and the key (PKCS #8, PKCS #1 or SEC 1,
    /// not encrypted). Both may be the same file.
    ///
    /// @throws IOException with a message for the operator: which file, what is wrong with it
    public static TlsIdentity load(Path certificates, Path key) throws IOException {
        Source files = new Source(certificates, key);
        return load(files, () -> files);
    }

    /// That of a node's or front end's folder of certificates: [#ACME_FILE] whenever it is there, else its own.
    public static TlsIdentity in(Path folder) throws IOException {
        Source own = new Source(folder.resolve(SERVER_CHAIN_FILE), folder.resolve(SERVER_KEY_FILE));
        Path acme = folder.resolve(ACME_FILE);
        return load(own, () -> Files.exists(acme) ? new Source(acme, acme) : own);
    }

    private static TlsIdentity load(Source first, Supplier<Source> later) throws IOException {
        List<Object> state = first.state();
        TlsIdentity identity = new TlsIdentity(Optional.of(later), read(first));
        identity.read = state;
        var _ = identity.shown();
        return identity;
    }

    private static Shown read(Source files) throws IOException {
        PrivateKey key = readKey(files.key());
        List<X509Certificate> chain = Pem.certificates(files.certificates());
        try {
            if (!fits(key, chain.getFirst())) {
                throw new GeneralSecurityException("the key does not match the certificate");
            }
            return Shown.of(key, chain);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "cannot use " + files.certificates() + " with the key " + files.key() + " for TLS: "
                            + e.getMessage(),
                    e);
        }
    }

    /// What the next connection is shown.
    Shown shown() {
        files.filter(now -> !now.get().state().equals(read)).ifPresent(this::look);
        return shown;
    }

    private synchronized void look(Supplier<Source> source) {
        Source given = source.get();
        try {
            List<Object> state = given.state();
            if (!state.equals(read)) {
                read = state; // Once for each change: whoever replaces both is seen between the two.
                shown = read(given);
                LOG.info("Loaded the new certificate for mail clients from {}.", given.certificates());
            }
        } catch (IOException e) {
            LOG.warn("Cannot load the new certificate for mail clients, keeping the previous one: {}", e.getMessage());
        }
    }

    /// Signs something, to see whether the certificate's key tells it.
    private static boolean fits(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm =
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    case "EdDSA", "Ed25519" -> "EdDSA";
                    default -> "";
                };
        if (algorithm.isEmpty()
                || !key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return algorithm.isEmpty();
        }
        byte[] something = {1, 2, 3};
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(something);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(something);
        return signature.verify(signed);
    }

    /// Protocol versions to enable on each socket.
    public String[] protocols() {
        return PROTOCOLS.clone();
    }

    /// Own certificate first.
    public List<X509Certificate> chain() {
        return shown().chain();
    }

    private static PrivateKey readKey(Path file) throws IOException {
        JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
        String text = new String(TextFile.utf8(Pem.guarded(file).read()), StandardCharsets.US_ASCII);
        try (Reader reader = new StringReader(text);
                PEMParser parser = new PEMParser(reader)) {
            for (Object item = parser.readObject(); item != null; item = parser.readObject()) {
                if (item instanceof PrivateKeyInfo info) {
                    return converter.getPrivateKey(info);
                }
                if (item instanceof PEMKeyPair pair) {
                    return converter.getPrivateKey(pair.getPrivateKeyInfo());
                }
            }
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
        throw new IOException("no private key (unencrypted PEM) in " + file);
    }
}
