package org.posthouse.directory;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.posthouse.wire.tls.Pem;
import org.posthouse.wire.tls.ServerTrust;

/// Whose certificates identity providers may show.
public final class ProviderTls {
    private static final int FILE_BYTES_MAX = 64 << 10;

    private ProviderTls() {}

    /// The certificates in a file of PEM, DER or PKCS #7, each in base64.
    public static List<String> authorities(Path file) throws IOException {
        try {
            List<String> all = new ArrayList<>();
            for (Certificate one : Pem.certificates(read(file, FILE_BYTES_MAX), file.toString())) {
                all.add(Base64.getEncoder().encodeToString(one.getEncoded()));
            }
            return all;
        } catch (CertificateException e) {
            throw new IOException(file + " is not a certificate file: " + e.getMessage(), e);
        }
    }

    public static byte[] read(Path file, int bytesMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new IOException(file + " has more than " + bytesMax + " bytes");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + file, e);
        }
    }

    /// Trusts these authorities alone; without any, the system's.
    public static SSLContext context(List<String> authorities) throws IOException {
        try {
            List<Certificate> trusted = new ArrayList<>();
            for (String one : authorities) {
                trusted.add(Pem.fromDer(Base64.getDecoder().decode(one)));
            }
            return ServerTrust.context(trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException("the trusted certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /// Why a connection failed, in few words: those of the first cause.
    public static String reason(Throwable failure) {
        if (failure instanceof CertPathBuilderException) {
            return "its certificate is not signed by a trusted CA (see --ca)";
        }
        if (failure instanceof UnknownHostException || failure instanceof UnresolvedAddressException) {
            return "host not found";
        }
        if (failure instanceof TimeoutException || failure instanceof SocketTimeoutException) {
            return "timed out";
        }
        return failure.getCause() != null
                ? reason(failure.getCause())
                : Objects.requireNonNullElse(failure.getMessage(), "no connection");
    }
}
