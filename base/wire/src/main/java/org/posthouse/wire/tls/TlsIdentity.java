package org.posthouse.wire.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.posthouse.wire.tls.CertificateSupply.Stock;

/// What a server shows to mail clients in TLS: certificate chains and their keys, under a [TlsProfile]. From
/// files they are read anew when those have changed, so that a renewed certificate needs no restart.
public final class TlsIdentity {
    /// Key of the listeners that mail clients connect to.
    public static final String SERVER_KEY_FILE = "server.key";

    /// Certificate of those listeners, and the authority's.
    public static final String SERVER_CHAIN_FILE = "server.pem";

    /// Key and chain from ACME, in a folder of certificates.
    public static final String ACME_FILE = "acme.pem";

    private final CertificateSupply supply;
    private final AtomicReference<Shown> shown; // shared by all ports
    private final Supplier<TlsProfile> profile;
    private final TlsProfile.Use use;

    /// What one connection is shown.
    ///
    /// @param context for layering TLS over its socket
    public record Shown(Stock stock, CertificateChoice choice, SSLContext context) {
        private static Shown of(Stock stock) {
            var choice = new CertificateChoice(stock);
            try {
                return new Shown(stock, choice, choice.context());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java has TLS", e);
            }
        }
    }

    private TlsIdentity(CertificateSupply supply) {
        this(
                supply,
                new AtomicReference<>(Shown.of(supply.stock())),
                () -> TlsProfile.STANDARD,
                TlsProfile.Use.CLIENTS);
    }

    private TlsIdentity(
            CertificateSupply supply, AtomicReference<Shown> shown, Supplier<TlsProfile> profile, TlsProfile.Use use) {
        this.supply = supply;
        this.shown = shown;
        this.profile = profile;
        this.use = use;
    }

    /// From a key and its chain, own certificate first.
    ///
    /// @throws GeneralSecurityException if the certificate's names cannot be read
    public TlsIdentity(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
        this(CertificateSupply.of(key, chain));
    }

    /// From files: the certificate's chain and the key, which is not encrypted. Both may be the same file.
    ///
    /// @throws IOException with a message for the operator: which file, what is wrong with it
    public static TlsIdentity load(Path certificates, Path key) throws IOException {
        return new TlsIdentity(CertificateSupply.of(certificates, key));
    }

    /// That of a node's or front end's folder of certificates.
    ///
    /// @throws IOException only if none of them can be used
    public static TlsIdentity in(Path folder) throws IOException {
        return new TlsIdentity(CertificateSupply.in(folder));
    }

    /// What the next connection is shown. The context stays while the certificates do, so that sessions are resumed.
    public Shown shown() {
        Stock stock = supply.stock();
        Shown known = shown.get();
        if (!known.stock().equals(stock)) {
            known = Shown.of(stock);
            shown.set(known);
        }
        return known;
    }

    /// Looks at the files, and returns what is wrong with them.
    public List<Misconfiguration> problems() {
        return supply.problems();
    }

    /// The same certificates, with a profile that is asked for at each handshake.
    public TlsIdentity following(Supplier<TlsProfile> other) {
        return new TlsIdentity(supply, shown, other, use);
    }

    /// The same for a port of another use.
    public TlsIdentity usedFor(TlsProfile.Use other) {
        return new TlsIdentity(supply, shown, profile, other);
    }

    public TlsProfile profile() {
        return profile.get();
    }

    public TlsProfile.Use use() {
        return use;
    }

    /// What a client gets that asks for no name; own certificate first.
    public List<X509Certificate> chain() {
        return shown().stock().main().chain();
    }
}
