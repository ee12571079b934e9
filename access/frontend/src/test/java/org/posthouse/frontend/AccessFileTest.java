package org.posthouse.frontend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.directory.KeyFileTokens;
import org.posthouse.directory.TokenVerifier;
import org.posthouse.imap.Capabilities;
import org.posthouse.imap.ImapAccess;
import org.posthouse.login.AccessFile;
import org.posthouse.login.LoginThrottle;
import org.posthouse.login.SaslExchange.Mechanisms;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.wire.Listener;

class AccessFileTest {
    @TempDir
    Path folder;

    private AccessFile read(String text) throws IOException {
        Files.writeString(folder.resolve(AccessFile.NAME), text);
        return AccessFile.of(folder);
    }

    @Test
    void withoutAFileEverythingHasADefault() throws IOException {
        AccessFile access = AccessFile.of(folder);
        assertThat(access.listener()).isEqualTo(Listener.Limits.DEFAULT);
        assertThat(ImapAccess.of(access)).isEqualTo(ImapAccess.DEFAULT);
        assertThat(access.sasl()).isEqualTo(Mechanisms.PASSWORDS);
        assertThat(KeyFileTokens.of(access, folder)).isSameAs(TokenVerifier.NONE);
    }

    @Test
    void whatItSaysCounts() throws IOException {
        AccessFile access = read("""
            {"connections": 500, "connectionsPerAddress": 20, "connectionsPerUser": 7,
                 "failedLogins": 5, "failedLoginsPerAddress": 60, "failedLoginsPerUser": 70, "recipients": 30,
                 "commandSeconds": 60,
             "balancers": ["192.0.2.7", "2001:db8::/32"],
             "oauth": {"issuer": "https://id.example.org", "audience": "mail", "keys": "none.json",
                       "discovery": "https://id.example.org/.well-known/openid-configuration"}}
            """);
        assertThat(access.listener().connectionsMax()).isEqualTo(500);
        assertThat(access.listener().perAddressMax()).isEqualTo(20);
        assertThat(ImapAccess.of(access).connectionsPerUserMax()).isEqualTo(7);
        assertThat(access.logins()).isEqualTo(LoginThrottle.Limits.DEFAULT.failures(5, 60, 70));
        assertThat(SmtpOptions.of("mx", "example.org").limitedBy(access).recipientsMax())
                .isEqualTo(30);
        assertThat(ImapAccess.of(access).commandTime()).hasMinutes(1);
        assertThat(access.through().networks()).hasSize(2);
        assertThatThrownBy(() -> AccessFile.ofNode(folder)).hasMessageContaining("balancers are for front ends");
        assertThat(access.sasl().tokens()).isTrue();
        assertThat(access.sasl().discovery()).endsWith("openid-configuration");
        assertThatThrownBy(() -> KeyFileTokens.of(access, folder))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("none.json");
    }

    @Test
    void itMayBeSavedAsUtf16AndSayWhatImapOffers() throws IOException {
        String text = "\ufeff{\"capabilities\": \"UIDONLY -NOTIFY\"}";
        Files.write(folder.resolve(AccessFile.NAME), text.getBytes(StandardCharsets.UTF_16LE));
        assertThat(Capabilities.of(AccessFile.of(folder)).withdrawn()).containsExactly("NOTIFY");
        assertThat(Capabilities.of(AccessFile.of(folder.resolve("none"))).withdrawn())
                .containsExactly("UIDONLY");
    }

    @Test
    void whatCannotBeUsedIsSaid() {
        for (String bad : new String[] {
            "{",
            "{\"conections\": 5}",
            "{\"connections\": 0}",
            "{\"recipients\": 0}",
            "{\"capabilities\": \"UIDONLY,NOTIFY\"}",
            "{\"balancers\": [\"10.0.0.0/33\"]}",
            "{\"oauth\": {\"issuer\": \"x\"}}",
            "[]"
        }) {
            assertThatThrownBy(() -> read(bad))
                    .as(bad)
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("cannot use " + folder.resolve(AccessFile.NAME));
        }
    }
}
