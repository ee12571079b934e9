package org.posthouse.faults.dav;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.posthouse.testkit.DavAnswer;
import org.posthouse.testkit.DavClient;
import org.posthouse.testkit.DavTexts;

/// One device. It edits items of its own in a collection that others write too, and keeps a copy of all by sync
/// tokens. Every request is conditional, so one that is lost or repeated makes itself or a later one fail.
final class DavEditor implements AutoCloseable {
    private static final int ITEMS = 30;

    private final DavClient client;
    private final String user;
    private final String collection;
    private final String prefix;
    private final Random random;
    private final Map<String, String> written = new HashMap<>(); // ETags by name, like the next
    private final Map<String, String> copy = new HashMap<>();
    private String token = "";
    private int changes;
    private long longestNanos;

    DavEditor(DavClient client, String user, String collection, int number, long seed) {
        this.client = client;
        this.user = user;
        this.collection = collection;
        this.prefix = "device" + number + "-";
        this.random = new Random(seed + number);
    }

    void edit() throws IOException {
        String name = prefix + random.nextInt(ITEMS);
        String etag = written.remove(name);
        long begun = System.nanoTime();
        if (etag != null && random.nextInt(3) == 0) {
            client.send("DELETE", collection + name, "", "If-Match: " + etag).require(204);
        } else {
            String text = collection.contains("/calendars/")
                    ? DavTexts.event(name, "DTSTART:" + (2000 + random.nextInt(50)) + "0104T100000Z|SUMMARY:" + changes)
                    : DavTexts.contact("3.0", name, "FN:" + changes);
            DavAnswer answer = client.send(
                    "PUT", collection + name, text, etag == null ? "If-None-Match: *" : "If-Match: " + etag);
            written.put(name, answer.require(etag == null ? 201 : 204).headers().get("ETag"));
        }
        changes++;
        sync();
        longestNanos = Math.max(longestNanos, System.nanoTime() - begun);
    }

    void invite(DavMeetings meetings) throws IOException {
        meetings.invite(client, user);
    }

    private void sync() throws IOException {
        DavAnswer answer =
                client.send("REPORT", collection, DavTexts.sync(token, "")).require(207);
        token = answer.syncToken();
        copy.putAll(answer.byName("getetag"));
        copy.values().removeIf("404"::equals);
        Map<String, String> own = new HashMap<>(copy);
        own.keySet().removeIf(name -> !name.startsWith(prefix));
        if (!own.equals(written)) {
            throw new IOException("it wrote " + written + ", but sync gives " + own);
        }
    }

    /// Once nobody writes any more.
    boolean hasTrueCopy() throws IOException {
        sync();
        return copy.equals(client.send("REPORT", collection, DavTexts.sync("", ""))
                .require(207)
                .byName("getetag"));
    }

    int changes() {
        return changes;
    }

    long longestMillis() {
        return longestNanos / 1_000_000;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
