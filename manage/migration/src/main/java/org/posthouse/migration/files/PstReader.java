package org.posthouse.migration.files;

import com.pff.PSTException;
import com.pff.PSTFile;
import com.pff.PSTFolder;
import com.pff.PSTMessage;
import com.pff.PSTObject;
import com.pff.PSTRAFileContent;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.SourceCollection;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.files.TemporaryFiles;
import org.posthouse.formats.LogText;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mailstore.actions.Action.Stamp;
import org.posthouse.migration.FileReport;
import org.posthouse.migration.outlook.OutlookContacts;
import org.posthouse.migration.outlook.OutlookEvent;
import org.posthouse.migration.outlook.OutlookItem;
import org.posthouse.migration.provider.SingleDates;

/// Reads Outlook's PST files (MS-PST). A folder's table of contents can end early without an error, so items are
/// also sought in the file's tree of nodes, and their number is compared with the count that the folder states.
final class PstReader {
    private static final int ROOT = 0x122;
    private static final Pattern NO_MAIL =
            Pattern.compile("(?i)IPM\\.(Contact|DistList|Appointment|Task|StickyNote|Activity)(\\..*)?");
    /// Outlook's caches of recipients, which it does not show as contacts.
    private static final Pattern CACHE = Pattern.compile("IPF\\.Contact\\.(RecipientCache|GalContacts|MOC\\..*)");
    private static final Pattern INTERNAL = Pattern.compile("(?i)IPM\\.(Microsoft\\.ScheduleData|Configuration)\\..*");
    /// Part of the keys of earlier imports' memos. [FileTargets] maps all other names.
    private static final Map<String, String> STANDARD_NAMES = Map.of(
            "Posteingang|Boîte de réception|Bandeja de entrada|Posta in arrivo|Postvak IN", "INBOX",
            "Sent Items|Gesendete (Elemente|Objekte)|Éléments envoyés|Elementos enviados", "Sent",
            "Deleted Items|Gelöschte (Elemente|Objekte)|Éléments supprimés|Elementos eliminados", "Trash",
            "Entwürfe|Brouillons|Borradores", "Drafts",
            "Junk[- ]E-?[Mm]ail|Courrier indésirable|Correo no deseado", "Junk");

    private final String where;
    private final List<String> top;
    private final MailSink sink;
    private final Map<Integer, List<Integer>> unvisited = new TreeMap<>();
    private final Set<Integer> seen = new HashSet<>();
    private PSTFile file;
    private PstAddresses addresses;

    interface Step {
        void run() throws IOException, PSTException;
    }

    private PstReader(String where, List<String> top, MailSink sink) {
        this.where = where;
        this.top = top;
        this.sink = sink;
    }

    /// Silences the standard streams meanwhile: the library prints parts of the file there, which would spoil JSON.
    static synchronized void read(Path path, String where, List<String> top, MailSink sink) throws IOException {
        if (PackedFile.zipped(path)) {
            Path copy = TemporaryFiles.create(".pst");
            try {
                PackedFile.copy(path, copy);
                read(copy, where, top, sink);
            } finally {
                Files.delete(copy);
            }
            return;
        }
        PSTRAFileContent content = new PSTRAFileContent(path.toFile());
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)) {
            System.setOut(silent);
            System.setErr(silent);
            PstReader reader = new PstReader(where, top, sink);
            reader.attempt(where, () -> reader.read(new PSTFile(content)));
        } finally {
            System.setOut(out);
            System.setErr(err);
            content.close();
        }
    }

    private void read(PSTFile opened) throws IOException {
        file = opened;
        attempt(where + ", tree of nodes", () -> unvisited.putAll(PstProperties.children(file)));
        addresses = new PstAddresses(
                file,
                unvisited.values().stream()
                        .flatMap(List::stream)
                        .filter(PstReader::isMessage)
                        .toList());
        folder(ROOT, top, 0);
        List<Integer> orphans = unvisited.values().stream()
                .flatMap(List::stream)
                .filter(id -> isMessage(id) && !seen.contains(id))
                .toList();
        if (!orphans.isEmpty()) {
            sink.note(where, "items without a readable folder go to Recovered: " + orphans.size());
            items(orphans, FileNames.below(top, "Recovered"), "");
        }
    }

    private void folder(int id, List<String> parent, int depth) {
        if (!seen.add(id) || depth > MailboxNames.LEVELS_MAX) {
            return;
        }
        attempt(at(parent) + ", folder " + id, () -> {
            PSTFolder folder = (PSTFolder) PSTObject.detectAndLoadPSTObject(file, id);
            String name = PstProperties.text(folder, PstProperties.DISPLAY_NAME);
            // Outlook shows neither the root nor "Top of Personal Folders".
            List<String> levels = depth < 2 || name.equals("IPM_SUBTREE")
                    ? top
                    : Stream.concat(parent.stream(), Stream.of(parent.equals(top) ? standard(name) : name))
                            .toList();
            SortedSet<Integer> children = new TreeSet<>(Objects.requireNonNullElse(unvisited.remove(id), List.of()));
            attempt(at(levels), () -> children.addAll(folder.getChildDescriptorNodes()));
            if (folder.hasSubfolders()) {
                attempt(
                        at(levels),
                        () -> folder.getSubFolders().forEach(child -> children.add((int) child.getDescriptorNodeId())));
            }
            List<Integer> items = children.stream().filter(PstReader::isMessage).toList();
            if (items.size() != folder.getContentCount()) {
                BiConsumer<String, String> remark =
                        items.size() < folder.getContentCount() ? sink::skipped : sink::note;
                remark.accept(
                        at(levels),
                        "the folder counts " + folder.getContentCount() + " items, and " + items.size()
                                + " were found");
            }
            items(items, levels, folder.getContainerClass());
            children.stream()
                    .filter(child -> PSTObject.getNodeType(child) == PSTObject.NID_TYPE_NORMAL_FOLDER)
                    .forEach(child -> folder(child, levels, depth + 1));
        });
    }

    private void items(List<Integer> ids, List<String> levels, String folderClass) throws IOException {
        boolean mailFolder = folderClass.equals("IPF.Note");
        AtomicBoolean begun = new AtomicBoolean(mailFolder);
        if (mailFolder) {
            sink.folder(levels, true, 0, 0);
        }
        Map<String, List<Integer>> others = new TreeMap<>();
        seen.addAll(ids);
        for (int id : ids) {
            String at = at(levels) + ", item " + id;
            attempt(at, () -> {
                PSTMessage item = (PSTMessage) PSTObject.detectAndLoadPSTObject(file, id);
                Matcher other = NO_MAIL.matcher(item.getMessageClass());
                if (other.matches()) {
                    others.computeIfAbsent(other.group(1).toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                            .add(id);
                } else if (!INTERNAL.matcher(item.getMessageClass()).matches()) {
                    if (!begun.get()) {
                        sink.folder(levels, true, 0, 0);
                        begun.set(true);
                    }
                    try (SpooledMessage message = new SpooledMessage()) {
                        EarlierForm basic = PstMime.render(
                                item,
                                message,
                                addresses,
                                why -> sink.skipped(at + " " + LogText.quoted(item.getSubject()), why));
                        sink.message(
                                0,
                                PstMime.flags(item),
                                new Stamp(PstMime.received(item).getEpochSecond(), 0),
                                message,
                                basic);
                    }
                }
            });
        }
        boolean deleted = levels.size() > top.size() && levels.get(top.size()).equals("Trash");
        if (!others.isEmpty() && (deleted || CACHE.matcher(folderClass).matches())) {
            sink.note(at(levels), "deleted or cached items that are not mail are left out");
        } else {
            others(others, levels);
        }
    }

    /// @param byKind in order, so that contacts come before the lists that name them
    private void others(Map<String, List<Integer>> byKind, List<String> levels) throws IOException {
        String title = levels.size() > top.size() ? levels.getLast() : "";
        OutlookContacts contacts = new OutlookContacts();
        for (var each : byKind.entrySet()) {
            String kind = each.getKey();
            boolean card = kind.equals("contact") || kind.equals("distlist");
            if (!card && !kind.equals("appointment") && !kind.equals("task")) {
                sink.skipped(
                        at(levels),
                        "notes and journal entries are not imported: "
                                + each.getValue().size());
                continue;
            }
            // Outlook's own calendar is a top folder, in any language, and no other makes its owner busy.
            sink.items()
                    .collection(SourceCollection.titled(
                                    card ? CollectionId.Type.ADDRESS_BOOK : CollectionId.Type.CALENDAR, title)
                            .withBusy(SourceCollection.isUsual(title) || levels.size() <= top.size() + 1));
            SingleDates<String> dates = new SingleDates<>();
            for (int id : each.getValue()) {
                attempt(
                        at(levels) + ", item " + id,
                        () -> other(kind, id, at(levels) + ", item " + id, contacts, dates));
            }
            for (SingleDates.Series<String> series : dates.all()) {
                String at = series.sources().getFirst();
                attempt(at, () -> sink.items().item(at, series.calendar()));
            }
        }
    }

    private void other(String kind, int id, String place, OutlookContacts contacts, SingleDates<String> dates)
            throws IOException, PSTException {
        PstFileItem item = new PstFileItem(file, (PSTMessage) PSTObject.detectAndLoadPSTObject(file, id), addresses);
        String at = place + " " + LogText.quoted(item.text(OutlookItem.SUBJECT));
        try {
            List<VComponent> made = switch (kind) {
                case "appointment" -> List.of(OutlookEvent.appointment(item, sink.user()));
                case "task" -> List.of(OutlookEvent.task(item));
                case "contact" -> List.of(contacts.contact(item));
                default -> contacts.list(item, why -> sink.skipped(at, why));
            };
            for (VComponent one : made) {
                if (!dates.take(at, one)) {
                    sink.items().item(at, one);
                }
            }
            item.files().forEach(name -> sink.skipped(at, "only its attachment " + LogText.quoted(name)));
        } catch (IOException e) {
            sink.skipped(at, FileReport.reason(e));
        }
    }

    private void attempt(String at, Step step) {
        failure(step)
                .ifPresent(
                        why -> sink.skipped(at, "cannot be read (" + why + "); Outlook's scanpst may repair the file"));
    }

    /// The library believes the sizes and links of a damaged file, and so fails in any way.
    static Optional<String> failure(Step step) {
        try {
            step.run();
            return Optional.empty();
        } catch (MailSink.StoreFailure e) {
            throw e;
        } catch (IOException | PSTException e) {
            return Optional.of(Objects.toString(e.getMessage(), "damaged"));
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return Optional.of("damaged: " + e.getClass().getSimpleName());
        }
    }

    private static boolean isMessage(int id) {
        return PSTObject.getNodeType(id) == PSTObject.NID_TYPE_NORMAL_MESSAGE;
    }

    private static String standard(String name) {
        return STANDARD_NAMES.keySet().stream()
                .filter(name::matches)
                .map(STANDARD_NAMES::get)
                .findAny()
                .orElse(name);
    }

    private String at(List<String> levels) {
        return where + ", /" + String.join("/", levels.subList(top.size(), levels.size()));
    }
}
