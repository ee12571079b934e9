package org.posthouse.services.store;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.folders.PublicFolder;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.PublicMetadata;
import org.posthouse.mailstore.StoreException;
import org.posthouse.services.store.FolderRequest.Shown;
import org.posthouse.sharing.ClusterStores;

/// Carries a [FolderRequest] to the owner of a virtual server: stream `folders`, JSON both ways.
public record FolderService(NodeAgent agent, ClusterStores stores) implements LinkService {
    public static final String KIND = "folders";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final String SERVER = "server";
    private static final String REQUEST = "request";
    private static final int REQUEST_BYTES_MAX = 64 << 10;
    private static final Duration IMAGE_WITHIN = Duration.ofSeconds(10);

    /// A grant may go through 20,000 folders.
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(10);

    /// @param error `""` for none
    /// @param again whether the error is no refusal, so that another owner may do it
    public record Reply(List<Shown> folders, String error, boolean again) {
        public static Reply failed(String error, boolean again) {
            return new Reply(List.of(), error, again);
        }
    }

    /// @param server as operators name it
    public static Reply ask(Link owner, String server, FolderRequest request) throws IOException {
        Map<String, String> fields =
                Map.of(SERVER, server, REQUEST, request.getClass().getSimpleName());
        try (LinkStream stream =
                owner.open(new Opening(KIND, new TreeMap<>(fields)), JSON.writeValueAsBytes(request))) {
            stream.readTimeout(ANSWER_WITHIN);
            return JSON.readValue(stream.input().readAllBytes(), Reply.class);
        }
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        try (stream) {
            stream.readTimeout(IMAGE_WITHIN);
            byte[] request = stream.input().readNBytes(REQUEST_BYTES_MAX);
            stream.output().write(JSON.writeValueAsBytes(answer(from.peer(), stream.opening(), request)));
            stream.finish();
        }
    }

    private Reply answer(String peer, Opening head, byte[] bytes) throws IOException {
        String kind = head.field(REQUEST);
        Optional<Class<?>> type = Stream.of(FolderRequest.class.getPermittedSubclasses())
                .filter(each -> each.getSimpleName().equals(kind))
                .findFirst();
        // The newest: a user who is to get rights, or an address, may have been added this moment.
        ClusterImage image = agent.linearizableImage(IMAGE_WITHIN);
        if (type.isEmpty() || image.featureLevel() < ClusterImage.WEB_AND_NEWS_LEVEL) {
            return Reply.failed("that needs this release on all nodes, then 'posthouse upgrade --finish'", false);
        }
        if (bytes.length == REQUEST_BYTES_MAX) {
            return Reply.failed("a name or a setting is too long", false);
        }
        FolderRequest request = (FolderRequest) JSON.readValue(bytes, type.get());
        if (!(request instanceof FolderRequest.Find) && !LinkServices.nodesAndFullOperators(peer)) {
            return Reply.failed("a restricted operator may not change public folders", false);
        }
        String server = head.field(SERVER);
        String group = image.storageGroup(server);
        Optional<MailStore> owned = agent.ownedStore(group);
        if (owned.isEmpty()) {
            return Reply.failed(server + " is not online; see 'posthouse status'", true);
        }
        try {
            MailStore store = owned.get();
            Epoch epoch = store.enter();
            requireFree(request, stores.view(group, store));
            List<Shown> shown = request.carryOut(store).stream()
                    .map(folder -> Shown.of(server, group, store, folder, addresses(image.directory(), group, folder)))
                    .toList();
            store.confirm(epoch);
            stores.publish(group);
            return new Reply(shown, "", false);
        } catch (StoreException e) {
            return Reply.failed(e.getMessage(), e.kind() == StoreException.Kind.NOT_OPEN);
        }
    }

    /// All servers' folders form one tree, and their newsgroups one list.
    ///
    /// @param all the view of the whole cluster
    private void requireFree(FolderRequest request, MailStore all) {
        PublicMetadata folders = all.metadata().ofPublicFolders();
        String top = request.newName().split("/", 2)[0];
        requireOwn(folders.named(top), "there is a folder " + top);
        String newsgroup = request.newNewsgroup();
        requireOwn(folders.with(PublicMetadata.NEWSGROUP, newsgroup), "there is a newsgroup " + newsgroup);
    }

    private void requireOwn(Optional<PublicMetadata.Entries> holder, String what) {
        if (holder.isPresent() && ClusterStores.isRemote(holder.get().id())) {
            String group = stores.serverOf(holder.get().id());
            String server = agent.image().names().getOrDefault(group, group);
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    what + " on " + server + "; the public folders of all virtual servers form one tree");
        }
    }

    /// Those that mail really comes to.
    private static List<String> addresses(DirectoryImage directory, String group, PublicFolder folder) {
        return folder.settings().addresses().stream()
                .filter(address -> leadsTo(directory, address, group))
                .toList();
    }

    /// Whether the directory has an address as that of a public folder of a storage group.
    public static boolean leadsTo(DirectoryImage directory, String address, String group) {
        return Optional.ofNullable(directory.aliases().get(address))
                .flatMap(DirectoryImage.Alias::folderHome)
                .equals(Optional.of(group));
    }
}
