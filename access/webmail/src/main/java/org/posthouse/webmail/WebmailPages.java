package org.posthouse.webmail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Tenant;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.http.HttpServer;
import org.posthouse.http.Problem;
import org.posthouse.wire.JsonMappers;

/// Serves the webmail's page at `/mail/`, and its [WebmailAssets] below `/mail/assets/VERSION/`. The page holds the
/// words of one language and names all that the first screen needs: the style sheet, the scripts and the inbox
/// ([InboxPreload]). So the inbox shows after two round trips.
public final class WebmailPages implements HttpService {
    private static final String FOLDER = "webmail/";
    private static final String PAGE = "index.html";
    private static final String PRODUCT = "Posthouse";
    private static final String DEFAULT_LANGUAGE = "en";
    private static final Pattern LANGUAGE = Pattern.compile("languages/(.+)\\.json");
    private static final Pattern GZIP = Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");
    private static final Map<String, String> TYPES = Map.of(
            "js",
            "text/javascript; charset=utf-8",
            "css",
            "text/css; charset=utf-8",
            "json",
            "application/json",
            "svg",
            "image/svg+xml",
            "png",
            "image/png",
            "webmanifest",
            "application/manifest+json");

    /// With Trusted Types, the browser refuses `innerHTML` and its like, except for lit-html's own static templates
    /// and for what DOMPurify has cleaned. Formatted text needs `style` attributes, and shows pictures that are not
    /// uploaded yet. The policy `worker` gives only the address of the service worker, and `xml` lets the
    /// calendar parse WebDAV's answers.
    private static final String POLICY = "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self';"
            + " style-src-attr 'unsafe-inline'; img-src 'self' blob: data:;"
            + " frame-ancestors 'none'; require-trusted-types-for 'script';"
            + " trusted-types lit-html dompurify worker xml";

    record Content(String type, byte[] plain, byte[] compressed) {
        static Content of(String type, byte[] plain) throws IOException {
            var compressed = new ByteArrayOutputStream();
            try (var gzip = new GZIPOutputStream(compressed)) {
                gzip.write(plain);
            }
            return new Content(type, plain, compressed.toByteArray());
        }

        void send(ServerRequest request, ServerResponse response) {
            boolean gzip = request.headers().all(HeaderNames.ACCEPT_ENCODING, List::of).stream()
                    .anyMatch(GZIP.asPredicate());
            if (gzip) {
                response.header("Content-Encoding", "gzip");
            }
            response.header("Vary", "Accept-Encoding")
                    .header("Content-Type", type)
                    .send(gzip ? compressed : plain);
        }
    }

    /// @param version changes with any file
    /// @param pages by language
    private record Site(String version, Map<String, Content> assets, Map<String, Content> pages) {}

    /// Made at the first request, so that a node's start does not wait for it.
    private static final class Loaded {
        static final Site SITE = load();
    }

    private final Supplier<ClusterImage> image;

    public WebmailPages(Supplier<ClusterImage> image) {
        this.image = image;
    }

    @Override
    public void routing(HttpRules rules) {
        rules.get("/mail", this::page)
                .get("/mail/", this::page)
                // A service worker covers only the folder that it is in, and its address must not change.
                .get(
                        "/mail/worker.js",
                        (request, response) ->
                                Loaded.SITE.assets().get("worker.js").send(request, response))
                .get("/mail/assets/{version}/{name}", WebmailPages::asset);
        new PdfViewer().routing(rules);
    }

    private void page(ServerRequest request, ServerResponse response) throws IOException {
        ClusterImage now = image.get();
        Optional<Tenant> tenant = Tenants.ofHost(now.directory(), HttpServer.host(request));
        Content page = Loaded.SITE.pages().get(language(request, tenant));
        response.header("Content-Security-Policy", POLICY);
        (tenant.isPresent() ? branded(page, tenant.get(), now) : page).send(request, response);
    }

    /// The logo is part of the page, so that it shows from the first paint.
    private static Content branded(Content page, Tenant tenant, ClusterImage image) throws IOException {
        String name = tenant.displayName().isEmpty() ? PRODUCT : tenant.displayName();
        ObjectNode brand = JsonMappers.DATA.createObjectNode().put("name", name);
        image.registry().get(Tenant.LOGOS, tenant.name()).ifPresent(logo -> brand.put("logo", logo.value()));
        String head = "<title>" + name.replace("&", "&amp;").replace("<", "&lt;") + "</title>\n"
                + "<script type=\"application/json\" id=\"brand\">"
                + brand.toString().replace("<", "\\u003c") + "</script>";
        String text = new String(page.plain(), UTF_8).replace("<title>" + PRODUCT + "</title>", head);
        return Content.of(page.type(), text.getBytes(UTF_8));
    }

    private static void asset(ServerRequest request, ServerResponse response) {
        var parameters = request.path().pathParameters();
        Content asset = Loaded.SITE.assets().get(parameters.get("name"));
        if (asset == null) {
            throw new Problem(404, "the webmail has no such file; load the page again");
        }
        // During an upgrade the page may have come from a node of another version.
        if (parameters.get("version").equals(Loaded.SITE.version())) {
            response.header("Cache-Control", "max-age=31536000, immutable");
        }
        asset.send(request, response);
    }

    /// The one chosen in the settings, else the tenant's, else the best for the browser.
    private static String language(ServerRequest request, Optional<Tenant> tenant) {
        var known = Loaded.SITE.pages().keySet();
        Optional<String> chosen = request.headers()
                .cookies()
                .first("language")
                .asOptional()
                .filter(known::contains)
                .or(() -> tenant.map(Tenant::language).filter(known::contains));
        String wishes = String.join(",", request.headers().all(HeaderNames.ACCEPT_LANGUAGE, List::of));
        try {
            return chosen.or(() -> Optional.ofNullable(Locale.lookupTag(Locale.LanguageRange.parse(wishes), known)))
                    .orElse(DEFAULT_LANGUAGE);
        } catch (IllegalArgumentException _) {
            return DEFAULT_LANGUAGE;
        }
    }

    private static Site load() {
        try {
            WebmailAssets bundled = WebmailAssets.read();
            CRC32 sum = new CRC32();
            Map<String, Content> assets = new HashMap<>();
            for (var file : bundled.files().entrySet()) {
                sum.update(file.getValue());
                String extension = file.getKey().substring(file.getKey().lastIndexOf('.') + 1);
                String type = Objects.requireNonNull(TYPES.get(extension), file.getKey());
                assets.put(file.getKey(), Content.of(type, file.getValue()));
            }
            String version = Long.toHexString(sum.getValue());
            String modules = bundled.importedByMain().stream()
                    .map("<link rel=\"modulepreload\" href=\"{assets}/%s\">"::formatted)
                    .collect(joining("\n"));
            String template = text(PAGE).replace("{modules}", modules).replace("{assets}", "/mail/assets/" + version);
            return new Site(version, assets, pages(template));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Content> pages(String template) throws IOException {
        Map<String, JsonNode> languages = new TreeMap<>();
        for (String file : names()) {
            var name = LANGUAGE.matcher(file);
            if (name.matches()) {
                languages.put(name.group(1), JsonMappers.DATA.readTree(text(file)));
            }
        }
        ObjectNode data = JsonMappers.DATA.createObjectNode();
        languages.forEach((code, words) -> data.withObjectProperty("languages").set(code, words.get("languageName")));
        Map<String, Content> pages = new HashMap<>();
        for (var language : languages.entrySet()) {
            // Only "<" could end the element that holds them.
            String words = data.set("words", language.getValue()).toString().replace("<", "\\u003c");
            String page = template.replace("{language}", language.getKey()).replace("{words}", words);
            pages.put(language.getKey(), Content.of("text/html; charset=utf-8", page.getBytes(UTF_8)));
        }
        return pages;
    }

    private static String text(String name) throws IOException {
        try (InputStream in = resource(name).openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static List<String> names() throws IOException {
        URL page = resource(PAGE);
        if (page.getProtocol().equals("jar")) {
            return ((JarURLConnection) page.openConnection())
                    .getJarFile().stream()
                            .map(JarEntry::getName)
                            .filter(name -> name.startsWith(FOLDER) && !name.endsWith("/"))
                            .map(name -> name.substring(FOLDER.length()))
                            .toList();
        }
        Path folder = Path.of(URI.create(page.toString())).getParent();
        try (Stream<Path> tree = Files.walk(folder)) {
            return tree.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .toList();
        }
    }

    private static URL resource(String name) {
        return Objects.requireNonNull(WebmailPages.class.getResource("/" + FOLDER + name), name);
    }
}
