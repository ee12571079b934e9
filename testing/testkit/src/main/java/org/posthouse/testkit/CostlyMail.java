package org.posthouse.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.IntStream;
import org.posthouse.testkit.growth.Shapes;

/// The costliest messages that are known for each reader of JMAP and webmail. All are in ASCII, with short lines.
public enum CostlyMail {
    /// 10,000 files, 59 multiparts deep.
    PARTS,
    /// 4,400 files, 49 multiparts deep: just within the limits of the content filter, which counts parts and names.
    PARTS_WITHIN_LIMITS,
    /// Four million lines that are compared with 59 boundaries each.
    BOUNDARIES,
    /// 900,000 parameters of media types.
    PARAMETERS,
    /// An attached message with 900,000 addresses.
    ADDRESSES,
    /// A subject of 80,000 combining marks in the wrong order.
    MARKS,
    /// Links whose text names other hosts.
    HTML_LINKS,
    /// A long style sheet for many elements, deep in the document.
    HTML_STYLES,
    /// One tag with a million attributes.
    HTML_ATTRIBUTES,
    /// Text that escaping makes nine times as long.
    HTML_ESCAPES,
    /// A file of 24 MB.
    TNEF_FILE,
    /// 2 MB that unpack to 16 MB of RTF.
    TNEF_PACKED,
    /// 9,000 properties that claim 4 MB each.
    TNEF_CLAIMS,
    /// 900,000 empty groups.
    RTF_GROUPS,
    /// Short lines that become 100 characters of HTML each.
    RTF_FORMATS,
    /// Code pages that do not exist.
    RTF_CODE_PAGES,
    /// An opaque signature of four million elements.
    SIGNATURE;

    private static final String FROM = "From: petra@partner.example\r\n";

    public String message() {
        return switch (this) {
            case PARTS -> files(9_900, 59);
            case PARTS_WITHIN_LIMITS -> files(4_400, 49);
            case BOUNDARIES -> nested(59) + "\r\n" + "--b99x\r\n".repeat(4_000_000);
            case PARAMETERS ->
                nested(1)
                        + Shapes.text("«Content-Type: a/b" + (";a=b".repeat(200) + "¶ ").repeat(5) + "x¶¶--b0x¶»", 900);
            case ADDRESSES ->
                header() + Shapes.text("Content-Type: message/rfc822¶¶«To:" + "a@b,".repeat(200) + "¶»¶a¶", 4_500);
            case MARKS ->
                FROM
                        + Shapes.text(
                                "Subject: a«¶ =?utf-8?b?" + "zIHMgcyB".repeat(100) + "?=»«¶ =?utf-8?b?"
                                        + "zKPMo8yj".repeat(100) + "?=»¶¶a¶",
                                133);
            case HTML_LINKS -> html(Shapes.text("«<a href=http://ä§.example>ö.example ü.example</a>»", 35_000));
            case HTML_STYLES ->
                html(Shapes.text("<style>«div * .§{color:red}»</style>", 10_000)
                        + "<div>".repeat(250)
                        + "<p style='color:red;margin:0 0 0 0'>a".repeat(45_000));
            case HTML_ATTRIBUTES -> html("<p" + " a".repeat(990_000) + ">€");
            case HTML_ESCAPES -> html("€" + "{".repeat(1_990_000));
            case TNEF_FILE -> winmail(new Winmail().file("a.bin".getBytes(ISO_8859_1), new byte[24_000_000]));
            case TNEF_PACKED -> winmail(new Winmail().packedRtf(120_000));
            case TNEF_CLAIMS -> {
                Winmail claims = new Winmail();
                IntStream.range(0, 9_000).forEach(_ -> claims.claiming(4_000_000));
                yield winmail(claims);
            }
            case RTF_GROUPS -> rtf("a" + "{}".repeat(900_000));
            case RTF_FORMATS -> rtf("\\b\\i\\ul\\strike\\fs99 " + "\u0080\n".repeat(70_000));
            case RTF_CODE_PAGES -> rtf("\\ansicpg77 a".repeat(160_000));
            case SIGNATURE ->
                SampleMessages.withFile(
                        name(),
                        "application/pkcs7-mime",
                        "smime.p7m",
                        ("0\u0080" + "0\0".repeat(4_000_000) + "\0\0").getBytes(ISO_8859_1));
        };
    }

    private String header() {
        return FROM + "Subject: " + name() + "\r\n";
    }

    private String nested(int depth) {
        return header() + Shapes.text("«Content-Type: multipart/mixed; boundary=b№x¶¶--b№x¶»", depth);
    }

    private String files(int count, int depth) {
        return nested(depth) + Shapes.text("«Content-Type: a/b; name=§¶¶a¶--b" + (depth - 1) + "x¶»", count);
    }

    private String html(String html) {
        return header() + "Content-Type: text/html; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                + Base64.getMimeEncoder().encodeToString(html.getBytes(StandardCharsets.UTF_8)) + "\r\n";
    }

    private String rtf(String body) {
        return winmail(new Winmail().rtf("{\\rtf1 " + body + "}"));
    }

    private String winmail(Winmail content) {
        return SampleMessages.withFile(name(), "application/ms-tnef", "winmail.dat", content.bytes());
    }
}
