package org.posthouse.wire.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A key with its chain, own certificate first.
///
/// @param names the host names that it is for, in lower case; `*.example.org` for a wildcard
public record KeyedChain(PrivateKey key, List<X509Certificate> chain, Set<String> names) {
    private static final Integer DNS_NAME = 2; // RFC 5280, 4.2.1.6

    static KeyedChain of(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
        Set<String> names = Stream.ofNullable(chain.getFirst().getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(entry -> DNS_NAME.equals(entry.getFirst()))
                .map(entry -> entry.get(1).toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
        return new KeyedChain(key, List.copyOf(chain), names);
    }

    /// The same of certificates in any order.
    ///
    /// @throws GeneralSecurityException if none is the key's
    public static KeyedChain matching(PrivateKey key, List<X509Certificate> certificates)
            throws GeneralSecurityException {
        for (X509Certificate own : certificates) {
            if (fits(key, own)) {
                return of(key, ordered(own, certificates));
            }
        }
        throw new GeneralSecurityException("the key does not match the certificate");
    }

    /// Each is followed by its issuer (RFC 5246, 7.4.2). Those that are not on this path come last.
    private static List<X509Certificate> ordered(X509Certificate own, List<X509Certificate> certificates) {
        Set<X509Certificate> rest = new LinkedHashSet<>(certificates);
        List<X509Certificate> chain = new ArrayList<>();
        for (Optional<X509Certificate> next = Optional.of(own); next.isPresent(); ) {
            chain.add(next.get());
            rest.remove(next.get());
            next = rest.stream().filter(each -> issued(each, chain.getLast())).findFirst();
        }
        chain.addAll(rest);
        return chain;
    }

    private static boolean issued(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Signs something, to see whether the certificate's key tells it.
    private static boolean fits(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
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
        try {
            return signature.verify(signed);
        } catch (SignatureException _) {
            return false; // The keys differ in length.
        }
    }

    /// A wildcard stands for one whole label (RFC 9525, 6.3).
    boolean covers(String host) {
        int dot = host.indexOf('.');
        return names.contains(host) || (dot > 0 && names.contains("*" + host.substring(dot)));
    }

    Instant begins() {
        return chain.getFirst().getNotBefore().toInstant();
    }

    Instant ends() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    boolean validAt(Instant time) {
        return !time.isBefore(begins()) && !time.isAfter(ends());
    }

    /// The key and the chain: secret.
    String pem() throws IOException {
        return Pem.text(key) + Pem.text(chain);
    }

    @Override
    public String toString() {
        return "the certificate for " + names; // The key is in no log.
    }
}
