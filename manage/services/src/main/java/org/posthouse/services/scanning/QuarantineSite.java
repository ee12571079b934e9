package org.posthouse.services.scanning;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ClusterSettings;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.RecipientPlace;
import org.posthouse.delivery.journal.JournalRules;
import org.posthouse.delivery.rules.SieveRules;
import org.posthouse.directory.ReleaseAddress;
import org.posthouse.mailstore.StoreException;
import org.posthouse.quarantine.NoticeTexts;
import org.posthouse.quarantine.QuarantineSettings;
import org.posthouse.quarantine.Site;
import org.posthouse.services.protocol.TransportType;
import org.posthouse.services.text.ByteSize;

/// The cluster as the quarantine of a virtual server sees it.
///
/// @param notices the folder of the operator's texts
record QuarantineSite(String virtualServer, Supplier<ClusterImage> image, AddressBook addresses, Path notices)
        implements Site {
    static QuarantineSettings settings(ClusterSettings set) {
        return new QuarantineSettings(
                Duration.ofDays(set.get(MailSettings.QUARANTINE_DAYS)),
                ByteSize.parse(set.get(MailSettings.QUARANTINE_SIZE_MAX)).bytes(),
                set.get(MailSettings.QUARANTINE_DIGEST),
                set.get(MailSettings.NOTIFY_ADMINISTRATOR),
                set.get(MailSettings.NOTIFY_SENDERS),
                set.get(MailSettings.NOTIFY_RECIPIENTS),
                Duration.ofDays(set.get(MailSettings.SCAN_STORE_DAYS)));
    }

    @Override
    public List<String> users() {
        return users(image.get(), virtualServer);
    }

    static List<String> users(ClusterImage image, String virtualServer) {
        return image.directory().users().values().stream()
                .filter(user -> user.virtualServer().equals(virtualServer))
                .map(User::address)
                .toList();
    }

    @Override
    public Optional<String> home(String address) {
        DirectoryImage directory = image.get().directory();
        return Optional.ofNullable(directory.users().get(directory.currentAddress(address)))
                .map(User::virtualServer);
    }

    @Override
    public List<String> locate(String address) {
        try {
            RecipientPlace place = addresses.locate(address);
            return place instanceof RecipientPlace.Outside ? List.of(address) : place.everybody();
        } catch (IOException e) {
            throw new StoreException(StoreException.Kind.OVERLOADED, "the directory is unavailable", e);
        }
    }

    @Override
    public boolean hasTransport() {
        return Stream.ofNullable(image.get().virtualServers().get(virtualServer))
                .flatMap(server -> server.resources().values().stream())
                .anyMatch(resource -> resource.type().equals(TransportType.TYPE));
    }

    @Override
    public boolean hasAdminScript(String user) {
        return SieveRules.hasAdminScript(image.get(), user);
    }

    @Override
    public String postmaster(String to) {
        Set<String> ours = image.get().directory().domains().keySet();
        String domain = ours.isEmpty() || ours.contains(Addresses.domain(to))
                ? Addresses.domain(to)
                : ours.iterator().next();
        return Addresses.withAsciiDomain("postmaster@" + domain);
    }

    @Override
    public String releaseAddress(String user) {
        return ReleaseAddress.of(virtualServer, Addresses.asciiDomain(user));
    }

    @Override
    public NoticeTexts texts(String to) {
        Map<String, String> languages = new HashMap<>();
        for (String item : image.get().settings().get(MailSettings.NOTIFY_LANGUAGE)) {
            int colon = item.lastIndexOf(':');
            languages.put(item.substring(0, Math.max(0, colon)), item.substring(colon + 1));
        }
        return new NoticeTexts(
                notices,
                Stream.of(to, Addresses.domain(to), Addresses.asciiDomain(to), "")
                        .flatMap(whose -> Stream.ofNullable(languages.get(whose)))
                        .findFirst()
                        .orElse("en"));
    }

    @Override
    public JournalRules journal() {
        return new JournalRules(image.get());
    }
}
