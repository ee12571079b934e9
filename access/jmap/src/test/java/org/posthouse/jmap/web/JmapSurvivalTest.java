package org.posthouse.jmap.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.jmap.web.SharedWeb.WEB;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.posthouse.jmap.web.WebFixture.Loss;

/// The owner is lost when it has carried a request out and begun to answer.
class JmapSurvivalTest {
    private static final int IN_THE_HEAD = 20;

    private final WebClient client = WebClient.of(WEB);
    private final int owners = WEB.owners();

    @ParameterizedTest
    @EnumSource
    void aDraftIsSavedOnceAndSentOnce(Loss loss) {
        WebClient reader = WebClient.of(WEB);
        String drafts = client.call("Mailbox/set", "'create':{'m':{'name':'Mine'}}")
                .at("/created/m/id")
                .asText();
        JsonNode saved =
                client.doomed(loss, IN_THE_HEAD).call("Email/set", """
                        'create':{'d':{'mailboxIds':{'%s':true},'from':[{'email':'%s'}],'to':[{'email':'%s'}],
                        'subject':'Hello'}}""".formatted(drafts, client.user(), reader.user()));
        String draft = saved.at("/created/d/id").asText();
        assertThat(client.call("Email/query", "'limit':9").path("ids"))
                .as(saved.toString())
                .extracting(JsonNode::asText)
                .containsExactly(draft);

        String identity =
                client.call("Identity/get", "'ids':null").at("/list/0/id").asText();
        JsonNode sent = client.doomed(loss, IN_THE_HEAD)
                .call(
                        "EmailSubmission/set",
                        "'create':{'s':{'identityId':'%s','emailId':'%s'}}".formatted(identity, draft));
        assertThat(sent.path("created").has("s")).as(sent.toString()).isTrue();
        assertThat(WEB.store.users().usage(reader.user()).messages()).isOne();
        assertThat(WEB.owners()).isEqualTo(owners + 2);
    }

    @ParameterizedTest
    @EnumSource
    void anUploadIsRepeatedAndADownloadGoesOn(Loss loss) {
        byte[] bytes = new byte[700_000];
        new Random(1).nextBytes(bytes);
        String blob = client.doomed(loss, IN_THE_HEAD).upload(bytes);
        String target = "/jmap/download/" + client.account() + "/" + blob + "/a";
        assertThat(client.doomed(loss, 400_001).get(target).body()).isEqualTo(bytes);
        assertThat(WEB.owners()).isEqualTo(owners + 2);
    }

    @ParameterizedTest
    @EnumSource
    void halfAnAnswerNeverReachesTheClient(Loss loss) {
        String text = "x".repeat(50_000);
        var answer = client.doomed(loss, 30_000).api(WebClient.ECHO.replace("ü", text));
        assertThat(WebClient.json(answer).at("/methodResponses/0/1/a").asText()).isEqualTo(text);
        assertThat(WEB.owners()).isEqualTo(owners + 1);
    }
}
