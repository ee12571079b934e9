package org.posthouse.testkit;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A name server with the records of a test, on a free port of 127.0.0.1, over UDP and TCP.
public final class ScriptedNames implements AutoCloseable {
    private static final int PACKET_BYTES = 4096;
    private static final int UDP_BYTES_MAX = 1232;

    public final List<String> questions = new CopyOnWriteArrayList<>();
    private final Map<String, List<String>> zone = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Integer> codes = new ConcurrentHashMap<>();
    private final List<Name> signed = new CopyOnWriteArrayList<>();
    private final ServerSocket tcp;
    private final DatagramSocket udp;
    private volatile Consumer<Message> edit = _ -> {};
    private volatile int seconds;
    private volatile boolean cutShort;
    private volatile boolean silentOnTcp;

    public ScriptedNames() throws IOException {
        this("127.0.0.1", 0);
    }

    /// On another address of this machine; `resolv.conf` needs port 53.
    public ScriptedNames(String address, int port) throws IOException {
        tcp = new ServerSocket(port, 10, InetAddress.ofLiteral(address)); // fewer ports are taken of UDP
        udp = new DatagramSocket(tcp.getLocalSocketAddress());
        Thread.ofVirtual().start(this::answerPackets);
        Thread.ofVirtual().start(this::answerStreams);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) udp.getLocalSocketAddress();
    }

    /// `name TYPE data`, as in a zone file; the type alone for a name that has others only.
    public ScriptedNames with(String... records) {
        for (String record : records) {
            String[] words = record.split(" ", 3);
            List<String> data = zone.computeIfAbsent(words[0] + ". " + words[1], _ -> new CopyOnWriteArrayList<>());
            if (words.length > 2) {
                data.add(words[2]);
            }
        }
        return this;
    }

    /// A TXT record of any length, as it is meant: without quotes.
    public ScriptedNames text(String name, String text) {
        StringBuilder record = new StringBuilder(name + " TXT \"");
        for (int i = 0; i < text.length(); i++) {
            record.append(i > 0 && i % 255 == 0 ? "\" \"" : "").append("\\%03d".formatted((int) text.charAt(i)));
        }
        return with(record + "\"");
    }

    /// Takes a name's records of one type away.
    public ScriptedNames without(String name, String type) {
        zone.remove(name + ". " + type);
        return this;
    }

    /// Says that it has validated what it answers of a domain and all below it.
    public ScriptedNames signed(String domain) {
        signed.add(Name.fromConstantString(domain + "."));
        return this;
    }

    /// Records may be remembered so long; otherwise not at all.
    public ScriptedNames ttl(int seconds) {
        this.seconds = seconds;
        return this;
    }

    /// Answers all questions about a name with a failure; with -1 not at all.
    public ScriptedNames failing(String name, int code) {
        codes.put(name + ".", code);
        return this;
    }

    /// Answers without recursion or authority, as a server that is no resolver does.
    public ScriptedNames lame() {
        return editing(reply -> reply.getHeader().unsetFlag(Flags.RA));
    }

    /// Changes each regular reply before it is sent.
    public ScriptedNames editing(Consumer<Message> edit) {
        this.edit = edit;
        return this;
    }

    /// Over UDP there is never room enough.
    public ScriptedNames cutShort(boolean tcpToo) {
        cutShort = true;
        silentOnTcp = tcpToo;
        return this;
    }

    private void answerPackets() {
        byte[] bytes = new byte[PACKET_BYTES];
        while (!udp.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
                udp.receive(packet);
                Message reply = reply(new Message(java.util.Arrays.copyOf(bytes, packet.getLength())), cutShort);
                if (reply != null) {
                    byte[] wire = reply.toWire(UDP_BYTES_MAX);
                    udp.send(new DatagramPacket(wire, wire.length, packet.getSocketAddress()));
                }
            } catch (IOException _) {
                // closed, or no question
            }
        }
    }

    private void answerStreams() {
        while (!tcp.isClosed()) {
            try (Socket client = tcp.accept()) {
                if (!silentOnTcp) {
                    DataInputStream in = new DataInputStream(client.getInputStream());
                    byte[] question = in.readNBytes(in.readUnsignedShort());
                    byte[] wire = reply(new Message(question), false).toWire();
                    DataOutputStream out = new DataOutputStream(client.getOutputStream());
                    out.writeShort(wire.length);
                    out.write(wire);
                    out.flush();
                }
            } catch (IOException _) {
                // closed, or a client that went
            }
        }
    }

    private Message reply(Message question, boolean cut) throws IOException {
        Name name = question.getQuestion().getName();
        int type = question.getQuestion().getType();
        questions.add(name + " " + Type.string(type));
        Message reply = new Message(question.getHeader().getID());
        reply.getHeader().setFlag(Flags.QR);
        reply.getHeader().setFlag(Flags.RA);
        reply.addRecord(question.getQuestion(), Section.QUESTION);
        Integer code = codes.get(name.toString());
        if (code != null && code < 0) {
            return null;
        }
        if (code != null) {
            reply.getHeader().setRcode(code);
            return reply;
        }
        if (cut) {
            reply.getHeader().setFlag(Flags.TC);
            return reply;
        }
        Name at = name;
        List<String> other = zone.get(at + " CNAME");
        if (other != null && type != Type.CNAME) {
            add(reply, at, Type.CNAME, other);
            at = Name.fromString(other.getFirst());
        }
        List<String> data = zone.get(at + " " + Type.string(type));
        if (data != null) {
            add(reply, at, type, data);
        }
        if (question.getHeader().getFlag(Flags.AD)
                && signed.stream().anyMatch(name::subdomain)
                && signed.stream().anyMatch(at::subdomain)) {
            reply.getHeader().setFlag(Flags.AD);
        }
        String prefix = at + " ";
        if (zone.keySet().stream().noneMatch(key -> key.regionMatches(true, 0, prefix, 0, prefix.length()))) {
            reply.getHeader().setRcode(Rcode.NXDOMAIN);
        }
        edit.accept(reply);
        return reply;
    }

    private void add(Message reply, Name name, int type, List<String> data) throws IOException {
        for (String each : data) {
            reply.addRecord(Record.fromString(name, type, DClass.IN, seconds, each, Name.root), Section.ANSWER);
        }
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
    }
}
