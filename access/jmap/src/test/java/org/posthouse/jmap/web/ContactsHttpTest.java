package org.posthouse.jmap.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.jmap.web.SharedWeb.WEB;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.posthouse.jmap.Jmap;
import org.posthouse.testkit.DavAnswer;
import org.posthouse.testkit.DavTexts;

/// JMAP for Contacts beside CardDAV, through a front end's relay.
public class ContactsHttpTest {
    private final WebClient client = WebClient.of(WEB);
    private final String account = client.account();
    private final String home = "/dav/addressbooks/" + client.user() + "/";
    private final String book = call(client, account, "AddressBook/get", "'ids':null")
            .at("/list/0/id")
            .asText();

    public static JsonNode call(WebClient client, String account, String method, String arguments) {
        return WebClient.json(client.api("{'using':['%s'],'methodCalls':[['%s',{'accountId':'%s',%s},'0']]}"
                        .formatted(Jmap.CONTACTS, method, account, arguments)))
                .at("/methodResponses/0/1");
    }

    private JsonNode call(String method, String arguments) {
        return call(client, account, method, arguments);
    }

    private DavAnswer sync(String token) {
        return new DavAnswer(
                207,
                Map.of(),
                client.dav("REPORT", home + "default/", DavTexts.sync(token, ""))
                        .body());
    }

    @ParameterizedTest
    @EnumSource
    void aCardIsCreatedOnceWhenTheOwnerIsLost(WebFixture.Loss loss) {
        int owners = WEB.owners();
        String create = "'create':{'a':{'addressBookIds':{'%s':true},'name':{'full':'Jo'}}}".formatted(book);
        JsonNode id = call(client.doomed(loss, 20), account, "ContactCard/set", create)
                .at("/created/a/id");
        assertThat(WEB.owners()).isEqualTo(owners + 1);
        assertThat(call("ContactCard/query", "'filter':null").get("ids")).containsExactly(id);
    }

    @Test
    void cardDavSeesANewBookAndTheOldPathOfAMovedCard() {
        client.dav("PUT", home + "default/jo.vcf", DavTexts.contact("3.0", "jo", "N:;Jo;;;"));
        String token = sync("").syncToken();
        String id =
                call("ContactCard/query", "'filter':{'uid':'jo'}").at("/ids/0").asText();
        String other = call("AddressBook/set", "'create':{'b':{'name':'R&D','description':'Lab'}}")
                .at("/created/b/id")
                .asText();
        call("ContactCard/set", "'update':{'%s':{'addressBookIds':{'%s':true}}}".formatted(id, other));
        assertThat(sync(token).body()).containsSubsequence("jo.vcf", "404");
        assertThat(client.with("Depth", "1")
                        .dav("PROPFIND", home, DavTexts.propfind("<displayname/>"))
                        .body())
                .contains(">R&amp;D<");
    }

    @Test
    void theDirectoryIsReadOnlyAndCanBeCopiedFrom() {
        String colleague = WEB.user();
        String id = call(client, "directory", "ContactCard/query", "'filter':{'email':'%s'}".formatted(colleague))
                .at("/ids/0")
                .asText();
        assertThat(call(client, "directory", "ContactCard/set", "'destroy':['%s']".formatted(id))
                        .get("type")
                        .asText())
                .isEqualTo("accountReadOnly");
        String copy = "'fromAccountId':'directory','create':{'a':{'id':'%s','addressBookIds':{'%s':true}}}"
                .formatted(id, book);
        JsonNode copied = call("ContactCard/copy", copy).at("/created/a/id");
        assertThat(call("ContactCard/get", "'ids':null").findValuesAsText("address"))
                .containsExactly(colleague);
        assertThat(call("ContactCard/copy", copy).at("/notCreated/a/existingId"))
                .isEqualTo(copied);
        assertThat(call(WebClient.of(WEB), account, "ContactCard/get", "'ids':null")
                        .get("type")
                        .asText())
                .isEqualTo("accountNotFound");
    }
}
