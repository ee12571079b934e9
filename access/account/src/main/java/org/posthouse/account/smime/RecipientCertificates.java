package org.posthouse.account.smime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.account.AccountCluster;
import org.posthouse.account.EmailSearch;
import org.posthouse.account.MailAccount;
import org.posthouse.account.UserAccounts;
import org.posthouse.account.index.Email;
import org.posthouse.account.mime.MimeMessage;
import org.posthouse.account.smime.keys.Decryption;
import org.posthouse.account.smime.keys.OwnKey;
import org.posthouse.account.values.Arguments;
import org.posthouse.account.values.Ids;
import org.posthouse.account.values.JmapJson;
import org.posthouse.budget.Budget;
import org.posthouse.budget.BudgetException;
import org.posthouse.budget.Computing;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.mailstore.StoreException;

/// Finds the certificates to which a user encrypts, for one request. Nothing is stored: each source is asked anew.
public final class RecipientCertificates {
    /// Of one value in a card or in LDAP.
    private static final int FILE_BYTES_MAX = 64 << 10;

    private static final int STEPS_PER_BYTE = 20;
    private static final long MESSAGES_MAX = 10;
    private static final Duration VERIFIED_WITHIN = Duration.ofSeconds(20);

    private final UserAccounts accounts;
    private final AccountCluster cluster;
    private final String user;
    private final MailTrust trust;
    private final Instant now;

    public RecipientCertificates(UserAccounts accounts, Instant now) {
        this.accounts = accounts;
        this.cluster = accounts.cluster();
        this.user = accounts.caller().user();
        this.trust = MailTrust.of(cluster.image(), user);
        this.now = now;
    }

    /// Returns the newest good certificate of the first source that has one: imported keys, LDAP, contacts, and the
    /// recipient's signed mail. Whoever asks confirms the store.
    ///
    /// @param from the sender's address; if it is a team mailbox's, the team's mail counts too
    public Optional<X509Certificate> find(String from, String address) throws IOException {
        MailAccount own = accounts.local(Ids.account(user)).orElseThrow();
        Optional<User> colleague = colleague(address);
        Optional<X509Certificate> known = cluster.smimeKeys()
                .encrypting(user, address, now)
                .map(OwnKey::certificate)
                .or(() -> colleague.flatMap(found -> newest(
                        address,
                        cluster.smimeKeys().of(found.address()).stream().flatMap(key -> key.chain().stream()))))
                .or(() -> colleague.flatMap(found -> inFiles(address, cluster.ldapCertificates(found))))
                .or(() -> inFiles(address, accounts.server().blobs().cardKeys(own, address)));
        known = known.isPresent() ? known : inMail(own.id(), address);
        Optional<User> team = colleague(from).filter(found -> !found.address().equals(user));
        return known.isPresent() || team.isEmpty()
                ? known
                : inMail(Ids.account(team.get().address()), address);
    }

    /// Looks at the latest S/MIME mail from an address, wherever the account is served.
    public Optional<X509Certificate> inMail(String accountId, String address) throws IOException {
        Optional<MailAccount> account = accounts.local(accountId);
        if (account.isEmpty()) {
            return accounts.remote(accountId)
                    .flatMap(host -> accounts.forwarder().certificate(host, accountId, address))
                    .flatMap(encoded -> read(encoded).findFirst());
        }
        ObjectNode query = JmapJson.object();
        ObjectNode filter = query.putObject("filter").put("from", address);
        filter.putArray("header").add("Content-Type").add("pkcs7");
        var search = new EmailSearch(
                account.get(),
                account.get().scope(id -> id),
                cluster.texts(),
                new Arguments(query),
                Optional.of(MESSAGES_MAX));
        for (String id : search.ids()) {
            List<X509Certificate> sent = sentWith(account.get(), id, address);
            // A certificate beside the signer's is the one for encrypting (RFC 8551 section 2.5.3).
            Optional<X509Certificate> good =
                    newest(address, sent.stream().skip(1)).or(() -> newest(address, sent.stream()));
            if (good.isPresent()) {
                return good;
            }
        }
        return Optional.empty();
    }

    /// The certificates that came with an email, if the address has signed it well. One costly email hides no other.
    private List<X509Certificate> sentWith(MailAccount account, String id, String address) throws IOException {
        Optional<Email> email = account.email(id);
        if (email.isEmpty()) {
            return List.of();
        }
        try {
            Verification signature = Budget.item(Budget.STEPS_MAX / 2, () -> verify(account, email.get()));
            return signature.address().equalsIgnoreCase(Addresses.ascii(address))
                    ? signature.certificates()
                    : List.of();
        } catch (BudgetException e) {
            if (e.temporary()) {
                throw e;
            }
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.GONE);
        } catch (Decryption.UndecryptedException _) {
            // It is for a key that the user does not have.
        }
        return List.of();
    }

    private Verification verify(MailAccount account, Email email) throws IOException {
        try (MimeMessage stored = account.open(email);
                MimeMessage decrypted = Decryption.isEncrypted(stored)
                        ? MimeMessage.of(accounts.decryption().message(stored))
                        : null) {
            var check = new SignatureCheck(
                    trust, stored.root().mime().headers(), Instant.ofEpochSecond(email.receivedAt()));
            return Computing.MAIL.run(VERIFIED_WITHIN, () -> check.of(decrypted == null ? stored : decrypted));
        }
    }

    /// The user or team mailbox of the same tenant that alone gets the mail for an address.
    private Optional<User> colleague(String address) {
        DirectoryImage directory = cluster.image().directory();
        return directory.soleUser(address).filter(found -> !Tenants.apart(directory, user, found.address()));
    }

    private Optional<X509Certificate> inFiles(String address, List<byte[]> files) {
        return newest(
                address,
                files.stream().filter(file -> file.length <= FILE_BYTES_MAX).flatMap(RecipientCertificates::read));
    }

    /// Reads DER, PEM or PKCS #7. Anything else, such as a key of OpenPGP, has no certificate.
    private static Stream<X509Certificate> read(byte[] file) {
        MimeMessage.charge((long) STEPS_PER_BYTE * file.length, file.length);
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(file)).stream()
                    .map(X509Certificate.class::cast);
        } catch (CertificateException | RuntimeException | StackOverflowError _) {
            return Stream.empty();
        }
    }

    /// @param offered the recipient's certificates among their issuers
    private Optional<X509Certificate> newest(String address, Stream<X509Certificate> offered) {
        List<X509Certificate> all = offered.distinct().toList();
        return all.stream()
                .sorted(Comparator.comparing(X509Certificate::getNotBefore).reversed())
                .filter(each -> trust.check(each, all, address, MailTrust.Use.ENCRYPT, now)
                        .isEmpty())
                .findFirst();
    }
}
