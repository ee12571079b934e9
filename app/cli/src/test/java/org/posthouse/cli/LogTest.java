package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.posthouse.formats.JsonMappers;

/// What stands in the log, as the product's own configuration has it.
@Isolated("It replaces standard error, to which other tests log.")
class LogTest {
    private static final String BEGINS = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\S+ ";

    private static String logged(Level level, Throwable failure) throws Exception {
        return logged(level, "n2 did not answer", failure);
    }

    private static String logged(Level level, String message, Throwable failure) throws Exception {
        return logged("text", level, message, failure);
    }

    private static String logged(String format, Level level, String message, Throwable failure) throws Exception {
        PrintStream before = System.err;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("POSTHOUSE_LOG_FORMAT", format);
        try {
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            configurator.doConfigure(Main.class.getResource("/logback.xml"));
            Logger log = context.getLogger("org.posthouse.link.Links");
            log.setLevel(Level.DEBUG);
            if (level == Level.DEBUG) {
                log.debug(message, failure);
            } else {
                log.warn(message, failure);
            }
        } finally {
            context.stop();
            System.setErr(before);
        }
        return said.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aPeerThatWentAwayIsALineWithItsTimeAndReason() throws Exception {
        IOException reset = new IOException("Connection reset");
        assertThat(logged(Level.WARN, null)).matches(BEGINS + "WARN  Links - n2 did not answer\\R");
        assertThat(logged(Level.WARN, reset))
                .matches(BEGINS + "WARN  Links - n2 did not answer \\(Connection reset\\)\\R");
        assertThat(logged(Level.WARN, new CompletionException(new UncheckedIOException("the link is down", reset))))
                .contains("the link is down; Connection reset)")
                .hasLineCount(1);
    }

    @Test
    void aFaultOfOursHasItsTrace() throws Exception {
        assertThat(logged(Level.WARN, new IllegalStateException("a row is missing")))
                .contains("IllegalStateException: a row is missing")
                .contains("\tat org.posthouse.cli.LogTest.");
        assertThat(logged(Level.DEBUG, new IOException("Connection reset")))
                .contains("\tat org.posthouse.cli.LogTest.");
    }

    @Test
    void asJsonEachEventIsOneObjectOnOneLine() throws Exception {
        String typed = "änn\",\"level\":\"ERROR\\\r\nforged\033[2J";
        String line = logged("json", Level.WARN, typed, new IllegalStateException(typed));

        assertThat(line).hasLineCount(1).doesNotContain("\033");
        JsonNode event = JsonMappers.DATA.readTree(line);
        assertThat(event.get("level").asText()).isEqualTo("WARN");
        assertThat(event.get("timestamp").asLong()).isPositive();
        assertThat(event.get("formattedMessage").asText()).isEqualTo(typed);
        assertThat(event.at("/throwable/message").asText()).isEqualTo(typed);
    }

    @Test
    void nobodyBeginsALineOrSteersATerminal() throws Exception {
        String typed = "ann\r\nforged\033[2J";

        assertThat(logged(Level.WARN, typed, new IOException(typed)))
                .contains("ann\\x{d}\\x{a}forged\\x{1b}[2J")
                .doesNotContain("\033")
                .hasLineCount(1);
        assertThat(logged(Level.WARN, typed, new IllegalStateException(typed))).doesNotContain("\nforged", "\033");
    }
}
