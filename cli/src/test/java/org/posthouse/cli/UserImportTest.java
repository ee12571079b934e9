package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.app.ByteSize;
import org.posthouse.cluster.Change;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Command;
import org.posthouse.cluster.Coordinator;
import org.posthouse.cluster.Decision;
import org.posthouse.cluster.DirectoryImage.User;
import org.posthouse.cluster.LoginOffer;
import org.posthouse.cluster.UserImportCommand.ChangeDirectory;
import org.posthouse.cluster.UserImportCommand.RenewPassword;

/// Files of users, and what the cluster makes of them.
class UserImportTest {
    /// Of `grün`.
    static final String SSHA = "{SSHA}lsJkNWBbcAM3MPMOCyrNPdjLB8HGj5Nb";

    private ClusterImage image = UserTableTest.image("example.org");
    private boolean comparePasswords = true;

    private boolean submit(Command command) {
        Decision decision = Coordinator.decide(image, command, 0);
        image = image.apply(new Change(image.version(), 0, decision.events())).image();
        return decision.reply().accepted();
    }

    private List<String> load(String text) {
        var users = new UserImport(
                image,
                UserFile.parse(text.replace("HASH", SSHA)).rows(),
                new UserImport.Options(
                        Optional.empty(),
                        new ByteSize(0),
                        Optional.empty(),
                        UserImport.Existing.CHANGED,
                        comparePasswords));
        if (users.bad().isEmpty()) {
            assertThat(submit(new ChangeDirectory(users.hashed()))).isTrue();
        }
        return users.outcomes().stream()
                .map(row -> (row.line() + " " + row.action() + " " + String.join("; ", row.details()))
                        .replace("@example.org", "@")
                        .strip())
                .toList();
    }

    private User ann() {
        return image.directory().users().get("ann@example.org");
    }

    @Test
    void changesOnlyWhatDiffers() {
        load("address,password,quota\nann,long enough,1G\nbob,HASH,1G");
        assertThat(load("E-Mail;Password;Quota (MB);Active\nann;long enough;1024;TRUE\nbob;;2,048E+03;FALSE"))
                .containsExactly("2 unchanged", "3 change quota 1 GB -> 2 GB; disabled");
        assertThat(image.directory().users().get("bob@example.org"))
                .extracting(User::passwordHash, User::quotaBytes, User::enabled)
                .containsExactly(SSHA, 2L << 30, false);
        assertThat(load("address,quota\nTotal,3G").getFirst()).startsWith("2 error no user total@");
        comparePasswords = false;
        assertThat(load("address,password\nann,long enough")).containsExactly("2 change new password");
    }

    @Test
    void anExportComesBackHereAndInAnotherCluster() {
        load("address,password,aliases,forward,enabled\nann,long enough,@example.org a,ann"
                + " x@example.net\n=1+1,HASH,,,no");
        String csv = ExportUsersCommand.csv(image.directory(), true);
        assertThat(csv).contains("\n'=1+1@example.org,", "x@example.net ann@example.org");
        assertThat(ExportUsersCommand.csv(image.directory(), false)).doesNotContain("SSHA", "argon");
        assertThat(load(csv)).containsExactly("2 unchanged", "3 unchanged");
        image = UserTableTest.image("example.org");
        load(csv);
        assertThat(ExportUsersCommand.csv(image.directory(), true)).isEqualTo(csv);
    }

    @Test
    void readsDovecotsAndPostfixsFiles() {
        assertThat(load("""
                # users
                ann@example.org:HASH:1000:1000:Ann, Sales:/home/ann::userdb_quota_rule=*:storage=2048
                bob:HASH::::::nologin=y
                """)).containsExactly("2 add password hash; quota 2 MB", "3 add password hash; disabled");
        assertThat(load("""
                example.org anything
                all@example.org sales@example.org,
                # and
                    carl
                sales@example.org ann
                ann@example.org ann@example.org, ann@example.net
                bob@example.org bob@example.org
                carl@example.org example.org/carl/
                """))
                .containsExactly(
                        "2 add alias for sales@, carl@",
                        "5 add alias for ann@",
                        "6 change forward to ann@example.net, keeping a copy",
                        "7 unchanged",
                        "8 add no password");
        assertThat(load("x@example.org y\ny@example.org x"))
                .containsExactly("1 error no user y@", "2 error no user x@");
    }

    @Test
    void readsLdif() {
        assertThat(load("""
                version: 1

                dn: dc=example
                dc: example

                dn: uid=ann,dc=example
                mail: a@example.org
                proxyAddresses: SMTP:Ann@exam
                 ple.org
                userPassword:: %s
                userAccountControl: 514
                """.formatted(Base64.getEncoder().encodeToString(SSHA.getBytes(StandardCharsets.UTF_8)))))
                .containsExactly("6 add password hash; disabled; alias a@");
        assertThat(ann().passwordHash()).isEqualTo(SSHA);
    }

    @Test
    void anLdifThatTheServerCutShortIsNamed() {
        String found = "dn: uid=ann\nmail: ann@example.org\n\n# search result\nsearch: 2\nresult: ";
        assertThat(UserFile.parse(found + "0 Success").warnings()).isEmpty();
        assertThat(UserFile.parse(found + "4 Size limit exceeded").warnings())
                .containsExactly("Users may be missing: on line 6, ldapsearch ended with '4 Size limit exceeded'.");
    }

    @Test
    void anLdifOpensNoOtherFile(@TempDir Path folder) throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "ann@example.org");
        assertThat(load("dn: uid=ann\nmail:< " + other.toUri()).getFirst())
                .startsWith("1 error the entry takes a value from a URL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password | {CRAM-MD5}1bfeb22fbbf859dd | not supported
            password | with,comma | more cells
            quota | "1,000 MB" | thousands
            enabled | maybe | yes or no
            forward | nobody | no user
            """)
    void namesLineAndCause(String column, String cell, String why) {
        assertThat(load("address," + column + "\nann@example.org," + cell).getFirst())
                .startsWith("2 error")
                .contains(why);
    }

    @Test
    void aRenewalEndsNoSessionAndUndoesNoNewPassword() {
        load("ann:HASH");
        long generation = ann().generation();
        assertThat(LoginOffer.of(image).scram()).isFalse();
        assertThat(submit(new RenewPassword(ann().address(), SSHA, "ours"))).isTrue();
        assertThat(submit(new RenewPassword(ann().address(), SSHA, "late"))).isFalse();
        assertThat(load("ann:HASH")).containsExactly("1 unchanged keeps the password that is set here");
        assertThat(ann()).extracting(User::passwordHash, User::generation).containsExactly("ours", generation);
        assertThat(LoginOffer.of(image).scram()).isTrue();
    }

    @Test
    void aBatchIsAllOrNothingAndCarriesNoOtherCommand() {
        assertThat(submit(new ChangeDirectory(List.of(
                        new Command.AddUser("ann@example.org", "", Optional.empty(), 0),
                        new Command.AddDomain("example.net")))))
                .isFalse();
        assertThat(image.directory().users()).isEmpty();
    }
}
