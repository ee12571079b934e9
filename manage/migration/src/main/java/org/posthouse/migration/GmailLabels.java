package org.posthouse.migration;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.mail.Flags;

/// Interprets the labels of one Google Takeout file. System labels are in the account's language, which the file does
/// not state. The language with the most matches so far is used, so a user's label `Papierkorb` in an English export
/// is not the trash.
public final class GmailLabels {
    public enum SystemLabel {
        INBOX,
        SENT,
        DRAFTS,
        SPAM,
        TRASH,
        ARCHIVED,
        UNREAD,
        OPENED,
        STARRED,
        IMPORTANT
    }

    /// A paragraph for each language, in the order of [SystemLabel]; `|` separates spellings.
    private static final List<Map<String, SystemLabel>> LANGUAGES = languages("""
        inbox, sent, drafts|draft, spam, trash|bin, archived, unread, opened, starred, important

        posteingang, gesendet, entwürfe|entwurf, spam, papierkorb, archiviert, ungelesen, geöffnet, markiert, wichtig

        boîte de réception, messages envoyés|envoyé|envoyés, brouillons|brouillon, spam, corbeille,
        messages archivés|archivés, non lus|non lu, ouvert|ouverts, favoris|messages suivis|suivis, important

        recibidos|bandeja de entrada, enviados|enviado, borradores|borrador, spam, papelera, archivados|archivado,
        no leídos|no leído, abierto|abiertos, destacados|destacado, importante|importantes

        safata d'entrada, enviats, esborranys, correu brossa, paperera, arxivats, no llegits, oberts, destacats,
        importants

        posta in arrivo, inviati|posta inviata, bozze, spam, cestino, archiviati|archiviato, da leggere|non letti,
        aperto|aperti, speciali, importanti|importante

        caixa de entrada, enviados|enviado, rascunhos, spam, lixeira|lixo, arquivados|arquivadas|arquivado,
        não lidos|não lidas|não lida, aberto|abertos|abertas, com estrela, importante

        inbox|postvak in, verzonden, concepten, spam, prullenbak, gearchiveerd, ongelezen, geopend, met ster, belangrijk

        odebrane|skrzynka odbiorcza, wysłane, wersje robocze, spam, kosz, zarchiwizowane, nieprzeczytane, otwarte,
        oznaczone gwiazdką, ważne

        inkorgen|inkorg, skickat, utkast, skräppost, papperskorgen, arkiverade|arkiverat, olästa|oläst,
        öppnade|öppnat, stjärnmärkt|stjärnmärkta, viktigt

        входящие, отправленные, черновики, спам, корзина, в архиве|архивированные, непрочитанные, открытые, помеченные,
        важные

        受信トレイ, 送信済み|送信済みメール, 下書き, 迷惑メール, ゴミ箱, アーカイブ済み, 未読, 開封済み, スター付き, 重要

        收件箱, 已发邮件|已发送, 草稿, 垃圾邮件, 已删除邮件, 已归档, 未读, 已打开, 已加星标, 重要|重要邮件
        """);

    private static final Pattern LABEL = Pattern.compile("\\s*+(?:\"((?:[^\"]++|\"\")*+)\"\\s*+(?=,|$)|([^,]+))");
    private static final Pattern CATEGORY =
            Pattern.compile("(?:Category|[CK]at[eé]gor[ií][ae]?|Категория|カテゴリ|类别)[\\h:：_].+");
    /// Precedes keywords that IMAP clients have set.
    private static final String IMAP = "IMAP_";

    private final long[] matches = new long[LANGUAGES.size()];

    /// One message's labels.
    ///
    /// @param user those that the user made
    public record Parsed(Set<SystemLabel> system, List<String> user, Flags flags) {}

    /// Splits a decoded `X-Gmail-Labels` field. A label that contains a comma is quoted.
    public static List<String> split(String field) {
        return LABEL.matcher(field)
                .results()
                .map(label -> label.group(1) == null
                        ? label.group(2).strip()
                        : label.group(1).replace("\"\"", "\""))
                .filter(label -> !label.isEmpty())
                .toList();
    }

    /// Whether a name means the inbox in any language.
    public static boolean isInbox(String name) {
        return LANGUAGES.stream().anyMatch(language -> language.get(fold(name)) == SystemLabel.INBOX);
    }

    public Parsed parse(List<String> labels) {
        Map<String, SystemLabel> language =
                language(labels.stream().map(GmailLabels::fold).toList());
        Set<SystemLabel> system = EnumSet.noneOf(SystemLabel.class);
        List<String> user = new ArrayList<>();
        List<String> keywords = new ArrayList<>();
        for (String label : labels) {
            if (language.containsKey(fold(label))) {
                system.add(language.get(fold(label)));
            } else if (label.startsWith(IMAP)) {
                keywords.add(label.substring(IMAP.length()));
            } else {
                (CATEGORY.matcher(label).matches() ? keywords : user).add(label);
            }
        }
        if (system.contains(SystemLabel.IMPORTANT)) {
            keywords.add("$Important"); // RFC 8457 section 2
        }
        int bits = (system.contains(SystemLabel.UNREAD) ? 0 : Flags.SEEN)
                | (system.contains(SystemLabel.STARRED) ? Flags.FLAGGED : 0)
                | (system.contains(SystemLabel.DRAFTS) ? Flags.DRAFT : 0);
        return new Parsed(system, user, new Flags(bits, keywords));
    }

    private Map<String, SystemLabel> language(List<String> labels) {
        int best = 0;
        for (int i = 0; i < matches.length; i++) {
            matches[i] += labels.stream().filter(LANGUAGES.get(i)::containsKey).count();
            best = matches[i] > matches[best] ? i : best;
        }
        return LANGUAGES.get(best);
    }

    private static String fold(String label) {
        return label.toLowerCase(Locale.ROOT).replace('\u00a0', ' ').replace('’', '\'');
    }

    private static List<Map<String, SystemLabel>> languages(String table) {
        List<Map<String, SystemLabel>> languages = new ArrayList<>();
        for (String paragraph : table.split("\n\n")) {
            Map<String, SystemLabel> language = new HashMap<>();
            var cells = List.of(paragraph.split(",")).iterator();
            for (SystemLabel label : SystemLabel.values()) {
                Stream.of(cells.next().split("\\|")).forEach(name -> language.put(name.strip(), label));
            }
            languages.add(language);
        }
        return languages;
    }
}
