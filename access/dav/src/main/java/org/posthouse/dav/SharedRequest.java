package org.posthouse.dav;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.posthouse.dav.DavNames.dav;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.scheduling.ServerCalls;
import org.posthouse.scheduling.share.SharedCalendars;
import org.posthouse.scheduling.share.SharedName;

/// A request for a colleague's calendar in the user's home. It runs where that calendar is, as a [Guest]'s; only the
/// name and colour that the reader chooses stay here.
final class SharedRequest {
    static final ServerCalls.Topic<Question, Answer> TOPIC =
            new ServerCalls.Topic<>("dav", Question.class, Answer.class);

    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final List<String> HEADERS = List.of(
            "Accept",
            "Content-Type",
            "Depth",
            "If",
            "If-Match",
            "If-None-Match",
            "If-Schedule-Tag-Match",
            "Prefer",
            "Schedule-Reply",
            "User-Agent");

    /// @param owner a stored name, as is `reader`
    /// @param personal the reader's properties of the calendar
    record Question(
            String owner,
            String reader,
            SortedMap<String, String> personal,
            String method,
            String path,
            Map<String, String> headers,
            byte[] body,
            String id) {
        DavRequest request() {
            return new DavRequest(
                    method, path, name -> Optional.ofNullable(headers.get(name)), body, reader + " " + id);
        }
    }

    record Answer(int status, Map<String, String> headers, String body) {
        static Answer of(DavResponse response) {
            ByteArrayOutputStream body = new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int offset, int length) {
                    if (count + length > ANSWER_BYTES_MAX) {
                        throw new DavException(
                                507,
                                dav("number-of-matches-within-limits"),
                                "an answer from a shared calendar can have " + (ANSWER_BYTES_MAX >> 20)
                                        + " MB at most; ask for fewer items");
                    }
                    super.write(bytes, offset, length);
                }
            };
            try {
                response.body().write(body);
            } catch (DavException e) {
                return of(e.response());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new Answer(response.status(), response.headers(), body.toString(UTF_8));
        }
    }

    private SharedRequest() {}

    static DavResponse run(DavCall call, DavPath path, SharedName name) {
        DavRequest request = call.request();
        User reader = call.account().orElseThrow(DavException::notFound);
        User owner = call.scheduler()
                .sharing()
                .owner(call.collections(), reader, name)
                .orElseThrow(DavException::notFound);
        if (Set.of("COPY", "MOVE", "POST", "MKCOL", "MKCALENDAR").contains(request.method())) {
            throw DavException.forbidden("only its owner can do that with this calendar");
        }
        if (path instanceof DavPath.Collection && request.method().equals("PROPPATCH")) {
            return ProppatchMethod.personalise(call, path, name);
        }
        SortedMap<String, String> personal =
                SharedCalendars.personal(call.collections(), name).properties();
        if (path instanceof DavPath.Collection && request.method().equals("DELETE")) {
            return DavResponse.empty(call.change(change -> {
                SharedCalendars.personalise(change, name, new SharedCalendars.Personal(personal, true));
                return 204;
            }));
        }
        Map<String, String> headers = new HashMap<>();
        HEADERS.forEach(header -> request.header(header).ifPresent(value -> headers.put(header, value)));
        var question = new Question(
                owner.storedAs(),
                reader.storedAs(),
                personal,
                request.method(),
                request.path(),
                headers,
                request.body(),
                request.id());
        Answer answer = call.scheduler().calls().ask(owner.virtualServer(), TOPIC, question);
        return new DavResponse(
                answer.status, answer.headers, answer.status == 207, out -> out.write(answer.body.getBytes(UTF_8)));
    }

    /// Those in a user's home.
    static Stream<DavResource.Collection> list(DavCall call, DavPath.Home home) {
        return call.account().stream()
                .flatMap(reader -> call.scheduler().sharing().list(call.collections(), reader).stream())
                .flatMap(shared -> {
                    SharedCalendars.Offered offered = shared.calendar();
                    SharedName name = SharedName.of(shared.owner(), offered.name());
                    SharedCalendars.Personal personal = SharedCalendars.personal(call.collections(), name);
                    return Stream.of(new Guest(shared.owner(), offered.access(), personal.properties()))
                            .filter(_ -> !personal.hidden())
                            .map(guest -> guest.sees(
                                    home.child(name.text()), offered.settings(), new NoItems(offered.tag())));
                });
    }
}
