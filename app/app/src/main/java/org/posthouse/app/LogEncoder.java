package org.posthouse.app;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.Locale;
import java.util.Optional;

/// Writes the log by its pattern, or as one JSON object on each line.
public final class LogEncoder extends PatternLayoutEncoder {
    private Optional<JsonEncoder> json = Optional.empty();

    /// Logback calls it with the value of `POSTHOUSE_LOG_FORMAT`. The launcher has refused unknown ones.
    public void setFormat(String format) {
        if (format.toLowerCase(Locale.ROOT).equals("json")) {
            JsonEncoder encoder = new JsonEncoder();
            encoder.setWithFormattedMessage(true);
            encoder.setWithMessage(false);
            encoder.setWithArguments(false);
            encoder.setWithSequenceNumber(false);
            encoder.setWithNanoseconds(false);
            encoder.setWithContext(false);
            encoder.setWithMDC(false);
            json = Optional.of(encoder);
        }
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        return json.isPresent() ? json.get().encode(event) : super.encode(event);
    }
}
