package org.posthouse.webmail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.posthouse.admin.Problem;
import org.posthouse.jmap.BlobReader;
import org.posthouse.jmap.Ids;
import org.posthouse.jmap.mime.BodyPart;
import org.posthouse.jmap.mime.MimeMessage;
import org.posthouse.wire.Computing;
import org.posthouse.wire.LogText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A mail as a document for the page's frame, and the outside images in it.
public record HtmlRoutes(SigningKey key, ImageFetcher fetcher) implements MailRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(HtmlRoutes.class);
    private static final Duration CLEANED_WITHIN = CleanHtml.TIME_MAX.multipliedBy(2);

    /// The same on all nodes, so that a document's images load after a failover too.
    public interface SigningKey {
        byte[] get() throws IOException;
    }

    @Override
    public void register(MailRouter router) {
        router.get("/jmap/html/{accountId}/{emailId}", this::html);
        router.get(ImageAddresses.PATH, this::image);
    }

    private void html(MailVisit visit) throws IOException {
        Optional<UnaryOperator<String>> proxy = proxy(visit);
        var epoch = visit.store().enter();
        Optional<String> document = document(visit, proxy);
        visit.store().confirm(epoch);
        String found = document.orElseThrow(() -> new Problem(404, "there is no such message"));
        visit.response()
                .header("Content-Security-Policy", CleanHtml.CONTENT_POLICY)
                .header("Referrer-Policy", "no-referrer");
        visit.send("text/html; charset=utf-8", found.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<UnaryOperator<String>> proxy(MailVisit visit) throws IOException {
        if (!visit.arrival().served().outsideImages().getAsBoolean()) {
            return Optional.of(HtmlImages.PROXY_OFF);
        }
        return visit.query("images").equals(Optional.of("1"))
                ? Optional.of(new ImageAddresses(key.get(), visit.user())::of)
                : Optional.empty();
    }

    private static Optional<String> document(MailVisit visit, Optional<UnaryOperator<String>> proxy)
            throws IOException {
        String accountId = visit.parameter("accountId");
        String blobId = Ids.blob(visit.parameter("emailId"));
        boolean dark = visit.query("theme").equals(Optional.of("dark"));
        // Opening may wait for another virtual server, so it must not hold one of the few computing threads.
        try (BlobReader reader = visit.blobs().reader(visit.jmap().accounts(visit.caller()), accountId)) {
            Optional<MimeMessage> message = blobId.contains("_") ? Optional.empty() : reader.message(blobId);
            if (message.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(Computing.MAIL.run(
                    CLEANED_WITHIN, () -> EmailHtml.of(message.get(), part -> download(accountId, blobId, part), proxy)
                            .document(dark)));
        }
    }

    /// Senders mislabel images, and a browser shows any raster image under the type of another, but never SVG.
    private static String download(String accountId, String blobId, BodyPart part) {
        String type = part.type().matches("image/(jpeg|gif|webp)") ? part.type() : "image/png";
        return "/jmap/download/" + accountId + "/" + Ids.blob(blobId, part.partId()) + "/image?inline=1&type=" + type;
    }

    private void image(MailVisit visit) throws IOException {
        if (!visit.arrival().served().outsideImages().getAsBoolean()) {
            throw new Problem(403, "outside images are switched off on this server");
        }
        String url = new ImageAddresses(key.get(), visit.user())
                .url(visit.query("signed").orElse(""))
                .orElseThrow(() -> new Problem(403, "this address was not signed for you"));
        ImageFetcher.Image image;
        try {
            image = fetcher.fetch(url);
        } catch (IOException e) {
            LOG.debug("Cannot fetch an external image: {}", LogText.escaped(e.toString()));
            // The reason would tell which names and ports exist behind the firewall.
            throw new Problem(502, "the image cannot be fetched, is too large, or is not a raster image");
        }
        visit.response()
                .header("Content-Type", image.type())
                .header("Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'")
                .header("Cross-Origin-Resource-Policy", "same-origin")
                .header("Cache-Control", "private, max-age=86400")
                .send(image.bytes());
    }
}
