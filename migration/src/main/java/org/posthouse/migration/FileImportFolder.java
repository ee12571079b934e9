package org.posthouse.migration;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.posthouse.mail.Flags;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mailstore.Action.ImportFolder;
import org.posthouse.mailstore.Action.Stamp;
import org.posthouse.mailstore.FolderWriter;
import org.posthouse.mailstore.UserMail;

/// One folder of a [FileImport]. A message is known by its whole content and by how often that came before in the
/// source, so true twins stay two. It is left out if an earlier import remembers it, or if the folder holds it.
final class FileImportFolder {
    /// The store's limits.
    private static final int KEYWORDS_MAX = 250;
    private static final int KEYWORD_CHARS_MAX = 100;
    private static final Pattern NO_ATOM = Pattern.compile("[^!-~]|[(){%*\"\\\\\\]]");
    private static final int KEY_BYTES = 18;

    private final UserMail mail;
    private final ImportFolder source;
    private final FileImport.Options options;
    private final Optional<UserMail.Folder> before;
    private final FolderWriter writer;
    private final String prefix;
    private final boolean withUids;
    private final Set<String> remembered = new HashSet<>();
    private final Map<String, Integer> occurrences = new HashMap<>();
    private final Map<String, Integer> present = new HashMap<>();
    /// By size: only those are fetched that may equal a message of the source.
    private final Map<Long, List<UserMail.Message>> uncompared = new HashMap<>();

    private final Set<String> keywords = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private boolean keywordsLost;
    private boolean uidsRise = true;
    private long lastUid;
    private long added;
    private long known;
    private long bytes;

    FileImportFolder(UserMail mail, ImportFolder source, Optional<UserMail.Folder> before, FileImport.Options options)
            throws IOException {
        this.mail = mail;
        this.source = source;
        this.options = options;
        this.before = before;
        prefix = "file/" + key(DigestUtils.sha256(source.name())) + "/";
        mail.memos(prefix, (key, _) -> remembered.add(key.substring(prefix.length())));
        if (before.isPresent()) {
            for (UserMail.Message message : FileExport.messages(mail, before.get())) {
                uncompared
                        .computeIfAbsent(message.size(), _ -> new ArrayList<>())
                        .add(message);
                keywords.addAll(message.flags().keywords());
            }
        }
        withUids = options.keepUids()
                && source.uidValidity() > 0
                && (before.isEmpty() || before.get().uidNext() == 1 || sameValidity());
        ImportFolder target = ImportFolder.named(source.name()).uids(0, withUids ? source.uidNext() : 0);
        writer = mail.writer(source.subscribed() && remembered.isEmpty() ? target.subscribe() : target);
    }

    void add(long uid, Flags flags, Stamp date, SpooledMessage message) throws IOException {
        String content = key(message.sha256());
        int occurrence = occurrences.merge(content, 1, Integer::sum);
        String key = content + occurrence;
        boolean imported = remembered.remove(key);
        if ((imported && !options.again()) || occurrence <= copiesHere(content, message.size())) {
            known++;
            return;
        }
        added++;
        bytes += message.size();
        uidsRise &= uid > lastUid;
        lastUid = uid;
        Flags allowed = new Flags(
                flags.bits(),
                flags.keywords().stream()
                        .map(FileImportFolder::atom)
                        .filter(this::admit)
                        .toList());
        if (!options.dryRun()) {
            try (InputStream body = message.open()) {
                writer.add(withUids ? uid : 0, imported ? "" : prefix + key, allowed, date, body);
            }
        }
    }

    private int copiesHere(String content, long size) throws IOException {
        mail.read(
                Objects.requireNonNullElse(uncompared.remove(size), List.of()),
                (_, body) -> present.merge(key(DigestUtils.sha256(body)), 1, Integer::sum));
        return present.getOrDefault(content, 0);
    }

    /// Labels and categories are any text; Thunderbird too spells them in modified UTF-7.
    private static String atom(String keyword) {
        String ascii = keyword.chars().allMatch(c -> c < 0x80) ? keyword : MailboxNames.encode(keyword);
        return ascii.isEmpty() ? "_" : NO_ATOM.matcher(ascii).replaceAll("_");
    }

    private boolean admit(String keyword) {
        if (keywords.size() < KEYWORDS_MAX && keyword.length() <= KEYWORD_CHARS_MAX) {
            keywords.add(keyword);
        }
        keywordsLost |= !keywords.contains(keyword);
        return keywords.contains(keyword);
    }

    FileReport.Folder finish(MailSink remarks) throws IOException {
        // A folder that the user has renamed or deleted since the last import does not come back empty.
        if (!options.dryRun() && (added > 0 || known == 0)) {
            writer.finish();
            if (options.keepUids() && !sameValidity() && !adoptValidity()) {
                remarks.note(source.name(), "has new UIDs: the source lists none, or the folder was used here before");
            }
        }
        if (keywordsLost) {
            remarks.skipped(
                    source.name(),
                    "keywords beyond " + KEYWORDS_MAX + " in the folder, or longer than " + KEYWORD_CHARS_MAX
                            + " characters");
        }
        return new FileReport.Folder(source.name(), added - writer.skipped(), known + writer.skipped(), bytes);
    }

    private boolean sameValidity() {
        return before.isPresent() && before.get().uidValidity() == source.uidValidity();
    }

    /// Only at the end, and if no other mail has taken one of the UIDs meanwhile.
    private boolean adoptValidity() throws IOException {
        boolean exact = withUids
                && uidsRise
                && mail.folders().stream()
                        .anyMatch(now -> now.name().equals(source.name())
                                && now.messages() == added
                                && now.uidNext() == source.uidNext());
        if (exact) {
            mail.writer(ImportFolder.named(source.name()).uids(source.uidValidity(), 0))
                    .finish();
        }
        return exact;
    }

    private static String key(byte[] sha256) {
        return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(sha256, KEY_BYTES));
    }
}
