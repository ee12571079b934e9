package org.posthouse.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.testkit.SambaDomain;

@Timeout(300)
class SambaDomainTest extends LdapFixture {
    private static final String PASSWORD = "First-Passw0rd";
    private static final String SCHEMA = ",CN=Schema,CN=Configuration," + SambaDomain.BASE;

    /// "Read account restrictions" for authenticated users.
    private static final String READ_RESTRICTIONS = "(OA;CI;RP;4c164200-20c0-11d0-a768-00aa006e0529;;AU)";

    private static SambaDomain samba;
    private static LDAPConnection admin;

    @BeforeAll
    static void provision() throws Exception {
        assumeTrue(SambaDomain.missing().isEmpty(), () -> SambaDomain.missing().orElseThrow());
        samba = new SambaDomain();
        admin = new LDAPConnection(samba.address(), 389, SambaDomain.ADMIN, SambaDomain.PASSWORD);
        replace(SambaDomain.BASE, "lockoutThreshold", "3");
        samba.tool("user add reader " + PASSWORD);
    }

    @AfterAll
    static void end() throws Exception {
        try (SambaDomain _ = samba;
                LDAPConnection _ = admin) { // Both are closed, if they were started.
        }
    }

    @BeforeEach
    void connect() throws Exception {
        use("ldap://" + samba.address(), SambaDomain.BASE, "reader@ad.test", PASSWORD);
    }

    private static String cn(String name) {
        return "CN=" + name + ",CN=Users," + SambaDomain.BASE;
    }

    private static void replace(String dn, String attribute, String... values) throws Exception {
        admin.modify(dn, new Modification(ModificationType.REPLACE, attribute, values));
    }

    private static void account(String name) throws Exception {
        samba.tool("user add " + name + " " + PASSWORD + " --mail-address " + at(name));
    }

    private static int failures(String name) throws Exception {
        return admin.getEntry(cn(name)).getAttributeValueAsInteger("badPwdCount");
    }

    @Test
    void aRepeatedWrongPasswordCountsOnceAndALockoutEndsNothing() throws Exception {
        account("ann");
        sync();
        assertThat(logsIn("ann", PASSWORD)).isTrue();
        User before = user("ann");
        for (int i = 0; i < 10; i++) {
            assertThat(logsIn("ann", "Other-Passw0rd")).isFalse();
        }
        assertThat(failures("ann")).isOne();
        for (String password : List.of("two", "three", PASSWORD)) {
            assertThat(logsIn("ann", password)).isFalse();
        }
        sync();
        assertThat(user("ann")).isEqualTo(before);
        replace(cn("ann"), "lockoutTime", "0");
        assertThat(logsIn("ann", PASSWORD)).isTrue();
        samba.tool("user setpassword ann --newpassword Other-Passw0rd");
        assertThat(logsIn("ann", "Other-Passw0rd")).isTrue();
    }

    @Test
    void anOutdatedBindPasswordDoesNotLockTheServiceAccount() throws Exception {
        use("ldap://" + samba.address(), SambaDomain.BASE, "reader@ad.test", "outdated");
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(this::sync).hasMessageContaining("refuses the bind DN");
        }
        assertThat(failures("reader")).isOne();
    }

    @Test
    void aHardenedDomainLetsNoDisabledUserIn() throws Exception {
        account("bob");
        sync();
        cluster.run(AppPassword.add(cluster.image(), user("bob"), "phone", "app", 0));
        String readers = "CN=Pre-Windows 2000 Compatible Access,CN=Builtin," + SambaDomain.BASE;
        replace(readers, "member");
        try {
            assertThat(sync().notes()).anyMatch(note -> note.contains("Read account restrictions"));
            assertThat(logsIn("bob", PASSWORD)).isTrue();
            replace(cn("bob"), "userAccountControl", "514");
            sync();
            assertThat(logsIn("bob", PASSWORD)).isFalse();
            assertThatThrownBy(() -> logsIn("bob", "app")).hasMessageContaining("does not show");
            samba.tool("dsacl set --objectdn CN=Users," + SambaDomain.BASE + " --sddl '" + READ_RESTRICTIONS + "'");
            assertThat(sync().changes()).contains("bob@example.org: disabled");
            assertThat(cluster.providers().problems()).isEmpty();
        } finally {
            replace(readers, "member", cn("reader"));
        }
    }

    /// Samba lacks Exchange's schema.
    private static void extendSchema(String name, int syntax, int omSyntax) throws Exception {
        admin.add(
                "dn: CN=" + name + SCHEMA,
                "objectClass: attributeSchema",
                "lDAPDisplayName: " + name,
                "attributeID: 1.3.6.1.4.1.32473.1." + syntax,
                "attributeSyntax: 2.5.5." + syntax,
                "oMSyntax: " + omSyntax,
                "isSingleValued: TRUE");
        replace("", "schemaUpdateNow", "1");
        admin.modify("CN=User" + SCHEMA, new Modification(ModificationType.ADD, "mayContain", name));
        replace("", "schemaUpdateNow", "1");
    }

    @Test
    void exchangeRecipientsGetTheirMail() throws Exception {
        extendSchema("msExchRecipientTypeDetails", 16, 65);
        extendSchema("targetAddress", 12, 64);
        // An account that is added this way is disabled.
        admin.add("dn: " + cn("room"), "objectClass: user", "mail: " + at("room"), "msExchRecipientTypeDetails: 16");
        admin.add(
                "dn: " + cn("far"), "objectClass: user", "mail: " + at("far"), "targetAddress: SMTP:far@cloud.example");
        sync();
        assertThat(user("room").enabled()).isFalse();
        assertThat(recipients("room")).containsExactly(at("room"));
        assertThat(image().forwards().get(at("far")).targets()).containsExactly("far@cloud.example");
    }

    @Test
    void groupsWithinGroupsCount() throws Exception {
        for (String name : List.of("gus", "hal")) {
            admin.add("dn: " + cn(name), "objectClass: user", "mail: " + at(name), "userAccountControl: 544");
        }
        admin.add("dn: " + cn("inner"), "objectClass: group", "member: " + cn("hal"));
        admin.add("dn: " + cn("outer"), "objectClass: group", "member: " + cn("gus"), "member: " + cn("inner"));
        assertThat(teamOf(cn("outer"))).containsExactly(at("gus"), at("hal"));

        replace(cn("inner"), "member");
        assertThat(teamOf(cn("outer"))).containsExactly(at("gus"));
    }
}
