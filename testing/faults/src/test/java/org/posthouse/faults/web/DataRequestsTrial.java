package org.posthouse.faults.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.faults.web.ConsoleCampaign.MARKUP;
import static org.posthouse.faults.web.ConsoleCampaign.PASSWORD;

import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.Wait;
import org.posthouse.testkit.browser.BrowserTab.Look;

/// A compliance officer answers a request for access, and erases an outsider's mail and an account, on a real node.
record DataRequestsTrial(RunningSample cluster, ConsoleTab tab) {
    private static final String DOMAIN = "bree.example";
    private static final String OFFICER = "officer@" + DOMAIN;
    private static final String LEA = "lea@" + DOMAIN;
    private static final String KIM = "kim@far.example";

    void run() throws IOException {
        cluster.type("domain add " + DOMAIN);
        cluster.type("user add " + OFFICER + " --password " + PASSWORD);
        cluster.type("user add " + LEA + " --password " + PASSWORD);
        cluster.type("role grant " + OFFICER + " compliance --domain " + DOMAIN);
        for (String from : List.of(KIM, "jo" + KIM)) {
            String message = "From: " + from + "\r\nSubject: " + MARKUP + "\r\n\r\nHello\r\n";
            ConsoleCampaign.deliver(cluster, from, LEA, message.getBytes(UTF_8));
        }
        Wait.until("the mail", () -> cluster.type("mail search " + LEA).contains("2 messages"));
        tab.signIn(OFFICER, PASSWORD);
        access();
        eraseMail();
        eraseAccount();
    }

    private void access() throws IOException {
        tab.open("/data-requests");
        tab.send("Find", "Address to find", KIM);
        tab.sees("Searched for " + KIM);
        tab.inspect("data-requests-access", Look.PHONE_LIGHT);
        try (ZipFile zip = new ZipFile(tab.downloadFile("Download the archive").toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName))
                    .containsExactly("files/000001.eml", "list.csv", "README.txt");
            assertThat(zip.getInputStream(zip.getEntry("files/000001.eml")))
                    .asString(UTF_8)
                    .contains("From: " + KIM);
        }
    }

    private void eraseMail() throws IOException {
        tab.open("/data-requests");
        tab.choose("What to erase", "mail");
        tab.type("Address to erase", "kim@");
        tab.press("Preview");
        tab.sees("is not an address");
        tab.send("Preview", "Address to erase", KIM);
        tab.sees("would be erased");
        tab.inspect("data-requests-erase-mail", Look.DESK_DARK);
        assertThat(cluster.type("mail search " + LEA)).contains("2 messages");
        confirm();
        assertThat(cluster.type("mail search " + LEA)).contains("1 message", "jo" + KIM);
    }

    private void eraseAccount() throws IOException {
        tab.open("/data-requests");
        tab.send("Preview", "Address to erase", LEA);
        tab.sees("The account would be erased");
        tab.inspect("data-requests-erase-account", Look.DESK_LIGHT);
        confirm();
        assertThat(cluster.type("user list")).doesNotContain(LEA);
        tab.inspect("data-requests-receipt", Look.PHONE_DARK);
        assertThat(tab.download("Download")).contains("of " + LEA + ", by " + OFFICER, "REMAINS");
        tab.open("/data-requests");
        tab.sees(LEA);
        tab.inspect("data-requests", Look.PHONE_LIGHT);
    }

    /// Waits until it is deleted. Wiping the files may take longer.
    private void confirm() throws IOException {
        tab.submit("Erase now");
        Wait.until(
                "the deletion",
                () -> {
                    tab.open(tab.url());
                    return tab.read("main dl").matches("(?s)State\\s+done.*");
                },
                () -> tab.read("main"));
    }
}
