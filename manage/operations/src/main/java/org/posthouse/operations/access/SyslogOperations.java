package org.posthouse.operations.access;

import static org.posthouse.admin.Operation.Kind.UPLOAD;
import static org.posthouse.admin.Permission.MANAGE_ACCESS;
import static org.posthouse.admin.Permission.VIEW_AUDIT;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.posthouse.admin.syslog.SyslogReceiver;
import org.posthouse.admin.syslog.SyslogStream;
import org.posthouse.backup.BackupResult;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.directory.ProviderTls;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.formats.LogText;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.wire.tls.KeyFile;
import org.posthouse.wire.tls.KeyedChain;
import org.posthouse.wire.tls.Pem;

@Topic(name = "syslog", help = "Stream the audit log and the logins to syslog over TLS.")
public final class SyslogOperations {
    private static final int USUAL_PORT = 6514; // RFC 5425 section 4.1
    private static final int FILE_BYTES_MAX = 64 << 10;

    @Op(name = "syslog set", needs = MANAGE_ACCESS, is = CHANGE, help = "Set or replace the receiver.")
    record SetReceiver(
            @Arg(
                    value = "RECEIVER",
                    help = "HOST or HOST:PORT (default port: 6514). Its certificate must name the host.")
            String receiver,

            @Arg(value = "--ca FILE", kind = UPLOAD, help = "Certificates to trust instead of the system's.")
            Optional<Path> authorities,

            @Arg(
                    value = "--client-certificate FILE",
                    kind = UPLOAD,
                    help = "A PEM file with the certificate and the key that nodes show.")
            Optional<Path> certificate)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            URI address = address();
            Failures.require(call.image(), Capability.SYSLOG, "a stream to syslog");
            String trusted = authorities.isEmpty()
                    ? ""
                    : Pem.text(
                            Pem.certificates(ProviderTls.read(authorities.get(), FILE_BYTES_MAX), "the file of --ca"));
            Optional<KeyedChain> client =
                    certificate.isPresent() ? Optional.of(client(certificate.get())) : Optional.empty();
            var wanted = new SyslogReceiver(
                    address.getHost().replaceAll("[\\[\\]]", ""),
                    address.getPort() < 0 ? USUAL_PORT : address.getPort(),
                    trusted,
                    client.isPresent() ? Pem.text(client.get().chain()) : "");
            String sealed = client.isPresent()
                    ? call.control()
                            .seal(Keyring.Purpose.SYSLOG, Pem.text(client.get().key()))
                    : "";
            Done reply = call.submit(UpdateRegistry.of(
                    "the audit log and the logins go to " + wanted.address(),
                    SyslogReceiver.TABLE.put(SyslogReceiver.KEY, wanted).withSecret(sealed)));
            return new Done(reply.message() + "; 'posthouse syslog show' says whether they arrive");
        }

        private URI address() throws IOException {
            try {
                URI uri = new URI(null, receiver.strip(), null, null, null).parseServerAuthority();
                if (uri.getHost() != null && uri.getUserInfo() == null && uri.getPort() != 0 && uri.getPort() < 65536) {
                    return uri;
                }
            } catch (URISyntaxException _) {
                // It is refused below.
            }
            throw new UsageException(LogText.quoted(receiver) + " is not like logs.example.org or [2001:db8::7]:6514");
        }

        private static KeyedChain client(Path file) throws IOException {
            byte[] content = ProviderTls.read(file, FILE_BYTES_MAX);
            String name = "the file of --client-certificate";
            try {
                return KeyedChain.matching(KeyFile.read(content, name), Pem.certificates(content, name));
            } catch (GeneralSecurityException e) {
                throw new IOException("cannot use " + name + ": " + e.getMessage(), e);
            }
        }
    }

    @Op(name = "syslog remove", needs = MANAGE_ACCESS, is = CHANGE, help = "End the stream.")
    record Remove() implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            SyslogReceiver receiver =
                    SyslogReceiver.of(call.image()).orElseThrow(() -> Failures.notFound("there is no syslog receiver"));
            return call.submit(UpdateRegistry.of(
                    "nothing more goes to " + receiver.address(), SyslogReceiver.TABLE.remove(SyslogReceiver.KEY)));
        }
    }

    /// @param receiver `""` if there is none
    /// @param failure of the last attempt; `""` if it did not fail
    public record Stream(
            String receiver, boolean privateAuthority, boolean clientCertificate, long waitingBytes, String failure) {}

    @Op(name = "syslog show", needs = VIEW_AUDIT, help = "Show the receiver, and what waits for it.")
    record Show() implements OperationRequest<Stream> {
        @Override
        public Stream run(Invocation call) throws IOException {
            Optional<SyslogReceiver> set = SyslogReceiver.of(call.image());
            if (set.isEmpty()) {
                return new Stream("", false, false, 0, "");
            }
            SyslogStream.State state = call.calls().call(SyslogStream.STATE, null);
            return new Stream(
                    set.get().address(),
                    !set.get().authorities().isEmpty(),
                    !set.get().certificate().isEmpty(),
                    state.waitingBytes(),
                    state.failure());
        }

        @Override
        public Object text(Stream stream) {
            if (stream.receiver.isEmpty()) {
                return "There is no syslog receiver; see 'posthouse syslog set'.";
            }
            return "Receiver: " + stream.receiver
                    + (stream.privateAuthority ? ", with a private CA" : "")
                    + (stream.clientCertificate ? ", with a client certificate" : "")
                    + "\nWaiting:  " + (stream.waitingBytes == 0 ? "nothing" : BackupResult.size(stream.waitingBytes))
                    + (stream.failure.isEmpty() ? "" : "\nStuck:    " + LogText.escaped(stream.failure));
        }
    }
}
