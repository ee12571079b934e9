package org.posthouse.cluster.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.DirectoryImage;

/// The users whom nothing may bring back (docs/design/erased-mail.md). An ordinary removal is not noted here, so that
/// a backup can undo it.
public final class ErasedUsers {
    /// Has the time of each erasure in milliseconds since 1970, by [#key]; ` sent` follows once the backup has it.
    public static final String TABLE = "erased-users";

    private static final int KEY_BYTES = 16;

    /// Ends a stored name: the version of the image that made the user.
    private static final Pattern NUMBER = Pattern.compile("#(\\d{1,18})$");

    private ErasedUsers() {}

    /// Returns the write that bars a user from all restores. It is for a user whose mail has been deleted, and
    /// needs `Capability.ERASURE`.
    public static Write bar(String storedAs, long nowMillis) {
        return Write.put(TABLE, key(storedAs), Long.toString(nowMillis));
    }

    /// The same for a person whose mail was deleted before, so that only backups know the stored name. It bars all who
    /// were created under the address until now, except those who still have mail.
    public static Write barFormerHolders(ClusterImage image, String address, long nowMillis) {
        DirectoryImage directory = image.directory();
        String spared = Stream.concat(
                        directory.users().values().stream().map(DirectoryImage.User::storedAs),
                        directory.removed().keySet().stream())
                .filter(name -> NUMBER.matcher(name).replaceFirst("").equals(address))
                .map(name -> "," + key(name))
                .collect(Collectors.joining());
        return Write.put(TABLE, addressKey(address), nowMillis + "," + image.version() + spared);
    }

    /// Returns the key under which [#barFormerHolders] would name a stored name.
    public static String addressKey(String storedAs) {
        return key(NUMBER.matcher(storedAs).replaceFirst("") + "#");
    }

    /// Whether [#barFormerHolders] means a stored name.
    ///
    /// @param holders what follows the time and its comma in the entry
    public static boolean isAmong(String holders, String storedAs) {
        List<String> parts = List.of(holders.split(",", -1));
        Matcher number = NUMBER.matcher(storedAs);
        return (!number.find() || Long.parseLong(number.group(1)) <= Long.parseLong(parts.getFirst()))
                && !parts.contains(key(storedAs));
    }

    /// Whether [#bar] has named a user.
    public static boolean has(ClusterImage image, String storedAs) {
        return !image.registry().table(TABLE).isEmpty()
                && image.registry().get(TABLE, key(storedAs)).isPresent();
    }

    /// Returns the hash that stands for a stored name, which no move or rename changes.
    public static String key(String storedAs) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(storedAs.getBytes(UTF_8));
            return HexFormat.of().formatHex(hash, 0, KEY_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
