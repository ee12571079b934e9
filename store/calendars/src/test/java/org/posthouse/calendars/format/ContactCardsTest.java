package org.posthouse.calendars.format;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.posthouse.cluster.directory.Profile;
import org.posthouse.testkit.DavTexts;

class ContactCardsTest {
    @Test
    void version3KeepsGroupsLabelsAndDatesWithoutAYear() {
        String four = DavTexts.contact(
                "4.0",
                "a",
                "FN:Team|KIND:group|MEMBER:urn:uuid:b|BDAY:--0415|ANNIVERSARY:20010203|GENDER:F|"
                        + "item1.EMAIL;PREF=1:a@example.org|item1.X-ABLabel:Desk|TEL;VALUE=uri:tel:+1-555-0100|"
                        + "PHOTO:data:image/png;base64,AAAA");

        String three = CardVersions.convert(four, "3.0");

        assertThat(three.lines())
                .contains(
                        "VERSION:3.0",
                        "UID:a",
                        "N:;;;;",
                        "X-ADDRESSBOOKSERVER-KIND:group",
                        "X-ADDRESSBOOKSERVER-MEMBER:urn:uuid:b",
                        "BDAY:--0415",
                        "ANNIVERSARY:20010203",
                        "GENDER:F",
                        "item1.EMAIL;PREF=1;TYPE=pref:a@example.org",
                        "item1.X-ABLABEL:Desk",
                        "TEL:+1-555-0100",
                        "PHOTO;ENCODING=b;TYPE=png:AAAA");
        assertThat(CardVersions.convert(three, "4.0").lines())
                .contains(
                        "VERSION:4.0",
                        "KIND:group",
                        "MEMBER:urn:uuid:b",
                        "BDAY:--0415",
                        "PHOTO:data:image/png;base64,AAAA",
                        "item1.EMAIL;PREF=1:a@example.org");
        assertThat(CardVersions.convert(four, "4.0")).isEqualTo(four);
    }

    @Test
    void aNameStaysText() {
        VComponent card =
                ContactCards.parse(ContactCards.of("a", "Berg, Jo;nas\nTEL:1", "j@example.org", Profile.NONE));
        assertThat(card.first("TEL")).isEmpty();
        assertThat(card.value("N").orElseThrow()).startsWith("Berg;Jo\\;nas");
    }
}
