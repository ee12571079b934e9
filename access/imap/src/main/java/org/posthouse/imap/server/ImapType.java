package org.posthouse.imap.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.ServicePorts;
import org.posthouse.cluster.Setting;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.coordinator.Displaced;
import org.posthouse.cluster.offers.ClientProtocol;
import org.posthouse.directory.Directory;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.ServiceContext;
import org.posthouse.feature.WipeStep;
import org.posthouse.fulltext.DerivedCall;
import org.posthouse.fulltext.FullText;
import org.posthouse.fulltext.documents.DocumentParser;
import org.posthouse.imap.ImapSettings;
import org.posthouse.link.call.Offer;
import org.posthouse.login.AccessFile;
import org.posthouse.session.ClientAccess;
import org.posthouse.session.SessionType;
import org.posthouse.sharing.ClusterStores;

/// The resource type `imap`, which also keeps the text index of its virtual server.
public final class ImapType extends SessionType {
    private static final Setting<Boolean> FULL_TEXT = Setting.ofResource(
                    "full-text",
                    "whether each replica keeps an index of the words in messages, so that searches for text need"
                            + " not read them (on, off)",
                    "on",
                    "on|off")
            .as("on"::equals)
            .live();

    private static final Setting<Boolean> ATTACHMENT_TEXT = Setting.ofResource(
                    "attachment-text",
                    "whether webmail and JMAP also search in attached PDF, Office and OpenDocument files; needs"
                            + " full-text (on, off)",
                    "on",
                    "on|off")
            .as("on"::equals)
            .live();

    private static final Setting<String> CAPABILITIES = Setting.ofResource(
                    "capabilities",
                    "what clients are offered beside the usual, with a blank between (UIDONLY), and, with '-'"
                            + " before it, what they are not (-NOTIFY)",
                    "",
                    AccessFile.CAPABILITIES_FORM)
            .live();

    private static final List<Setting<?>> PROPERTIES = List.of(
            ServicePorts.setting(
                    ServicePorts.PORT, "a port to listen on, with STARTTLS; none to serve front ends only"),
            ServicePorts.setting(ServicePorts.TLS_PORT, "a port to listen on in TLS from the first byte"),
            ImapSharing.ADMINISTRATORS,
            FULL_TEXT,
            ATTACHMENT_TEXT,
            CAPABILITIES);

    private final ImapSettings usual;
    private final ImapSharing sharing;
    private final DocumentParser documents;
    private final BooleanSupplier warm;
    private final Map<String, ImapResource> opened = new ConcurrentHashMap<>();

    /// @param usual the node's settings, from which each virtual server's are derived
    /// @param warm whether the process has run the code that a takeover needs
    public ImapType(
            LocalNode node,
            ClientAccess access,
            ImapSettings usual,
            Directory directory,
            ClusterStores stores,
            BooleanSupplier warm) {
        super(
                node,
                access,
                ClientProtocol.IMAP,
                "IMAP for clients, on ports of its own and for what front ends bring.",
                PROPERTIES);
        this.usual = usual;
        this.warm = warm;
        this.documents = new DocumentParser(node.background());
        this.sharing = new ImapSharing(stores, directory, name -> opened(name).map(resource -> resource.settings));
    }

    @Override
    public void start() {
        node.onImage(_ -> opened.values().forEach(ImapResource::review));
    }

    @Override
    public List<Offer> calls() {
        return List.of(streams(new ImapServer(usual), Optional.empty()), DerivedCall.answeredFrom(this::texts));
    }

    @Override
    public List<WipeStep> wipeSteps() {
        return List.of(new WipeStep("full text", () -> {
            ClusterImage image = node.newestImage(Duration.ofSeconds(10));
            for (String name : FullText.namesIn(textsFolder())) {
                wipeTexts(name, image.virtualServers().get(name));
            }
            return List.of();
        }));
    }

    /// An index that has no mail here to be compared with is deleted.
    private void wipeTexts(String name, VirtualServer server) throws IOException {
        boolean kept = server != null
                && server.resources().values().stream()
                        .anyMatch(resource -> resource.type().equals(facts().name()))
                && (node.replica(name).isPresent()
                        || (server.shared().isEmpty() && server.replicas().on(node.name())));
        if (kept) {
            texts(name)
                    .orElseThrow(() -> new IOException("the IMAP resource of " + name + " is not open"))
                    .wipe();
        } else {
            FullText.delete(textsFolder().resolve(name));
        }
    }

    private Path textsFolder() {
        return node.folder().resolve("fulltext");
    }

    @Override
    public Resource open(ServiceContext context) throws IOException {
        FullText texts = fullText(context)
                .withAttachments(documents, () -> !context.get(ATTACHMENT_TEXT))
                .fetchingOn(node);
        ImapSettings settings = new ImapSettings(
                context.virtualServer(),
                usual.plainTextLogin(),
                usual.limits(),
                usual.quota(),
                sharing.of(context),
                usual.throttle(),
                usual.access(),
                Optional.of(texts),
                usual.capabilities());
        ImapServer server = new ImapServer(settings)
                .appendBytesMax(() -> node.image().settings().get(MailSettings.MESSAGE_SIZE_MAX))
                .offering(() -> usual.capabilities().with(context.get(CAPABILITIES)));
        ImapResource resource = new ImapResource(context, server, settings, texts);
        opened.put(context.virtualServer(), resource);
        resource.review();
        texts.begin();
        return resource;
    }

    /// Returns the text index of a virtual server.
    public Optional<FullText> texts(String virtualServer) {
        return opened(virtualServer).map(resource -> resource.texts);
    }

    private Optional<ImapResource> opened(String virtualServer) {
        return Optional.ofNullable(opened.get(virtualServer));
    }

    /// Creates the text index of a virtual server, and deletes an old one if the index is switched off.
    private FullText fullText(ServiceContext context) throws IOException {
        String name = context.virtualServer();
        Path folder = textsFolder().resolve(name);
        if (!context.get(FULL_TEXT)) {
            FullText.delete(folder);
        }
        return new FullText(
                name,
                folder,
                context.store(),
                node.background(),
                () -> !context.get(FULL_TEXT)
                        || (opened(name).filter(ImapResource::looksAlive).isEmpty() && replicaRemoved(name)));
    }

    private boolean replicaRemoved(String name) {
        VirtualServer server = node.image().virtualServers().get(name);
        return server != null
                && server.shared().isEmpty()
                && !server.replicas().on(node.name())
                && Files.notExists(node.folder().resolve("store").resolve(name));
    }

    /// The IMAP service of one virtual server.
    private final class ImapResource extends Sessions {
        private final ServiceContext context;
        private final ImapSettings settings;
        private final FullText texts;

        ImapResource(ServiceContext context, ImapServer server, ImapSettings settings, FullText texts)
                throws IOException {
            super(context, server, access.login(context), ImapServer::farewell);
            this.context = context;
            this.settings = settings;
            this.texts = texts;
        }

        /// Has the text index follow the image.
        void review() {
            texts.hurry(Displaced.isFrom(node.image(), context.virtualServer(), node.name()));
            texts.review();
        }

        @Override
        public boolean ready() {
            return warm.getAsBoolean() && texts.ready();
        }

        /// Dismisses nobody: front ends resume their sessions at the next owner.
        @Override
        protected void closing() {
            opened.remove(context.virtualServer(), this);
        }

        @Override
        public void close() {
            super.close();
            texts.close();
        }
    }
}
