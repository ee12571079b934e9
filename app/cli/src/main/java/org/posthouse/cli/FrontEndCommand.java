package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.app.FrontEndProcess;
import org.posthouse.budget.Rush;
import org.posthouse.cli.container.HealthFile;
import org.posthouse.cluster.offers.ClientProtocol.Port;
import org.posthouse.files.OwnFolder;
import org.posthouse.link.Join;
import org.posthouse.link.JoinToken;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.OwnAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `front-end` commands that act on this machine.
@Command(
        name = "front-end",
        description = "Manage front ends, the proxies that mail clients and other servers connect to.")
final class FrontEndCommand extends OperatorCommand {

    private static final int SUBMISSION_PORT = 587;
    private static final int SUBMISSIONS_PORT = 465;

    @Command(
            name = "admit",
            description = "Print a token for 'front-end join' on a new machine, and wait until it is used.")
    void admit(
            @Mixin DirOption dir,
            @Mixin Admitting admitting,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--site", paramLabel = "SITE", defaultValue = "", description = "The site that it is in.")
                    String site)
            throws IOException {
        admitting.frontEnd(dir.machine(), name, SiteOptions.of(site), this::say);
    }

    @Command(name = "join", description = "Join a cluster as a front end, using a token or a secret. Starts nothing.")
    int join(
            @Mixin DirOption dir,
            @Mixin TokenOption token,
            @Mixin SecretOptions secret,
            @Option(
                            names = "--host-name",
                            converter = Converters.Host.class,
                            paramLabel = "NAME",
                            required = true,
                            description = "The name in its greetings and first certificate, e.g. mail.example.org.")
                    String hostName,
            @Option(
                            names = "--address",
                            paramLabel = "HOST",
                            defaultValue = "0.0.0.0",
                            description = "The address to listen on (default: ${DEFAULT-VALUE}).")
                    String address,
            @Option(names = "--smtp-port", paramLabel = "PORT", defaultValue = "25", description = "0 for none (25).")
                    int smtp,
            @Option(
                            names = "--submission-port",
                            paramLabel = "PORT",
                            defaultValue = "587",
                            description = "0 for none (587).")
                    int submission,
            @Option(
                            names = "--submissions-port",
                            paramLabel = "PORT",
                            description = "Submission with implicit TLS; 0 for none (default: 465 if submission is on"
                                    + " 587).")
                    Optional<Integer> submissions,
            @Option(names = "--imap-port", paramLabel = "PORT", defaultValue = "143", description = "0 for none (143).")
                    int imap,
            @Option(names = "--imaps-port", paramLabel = "PORT", defaultValue = "993", description = "Default: 993.")
                    int imaps,
            @Mixin OptionalPorts optional)
            throws IOException {
        Machine machine = new Machine(dir.path());
        if (secret.given() && token.given()) {
            throw wrong("give a token or --secret-file, not both");
        }
        Optional<JoinToken> parsed = secret.given() ? Optional.empty() : Optional.of(token.read("front-end:"));
        if (machine.frontEndFile().isPresent()) {
            return joinedAlready(machine, secret);
        }
        SortedMap<String, Integer> ports = new TreeMap<>(optional.ports());
        ports.put(Port.SMTP.word(), smtp);
        ports.put(Port.SUBMISSION.word(), submission);
        // Whoever gave other ports before there was this one has room for these only.
        ports.put(Port.SUBMISSIONS.word(), submissions.orElse(submission == SUBMISSION_PORT ? SUBMISSIONS_PORT : 0));
        ports.put(Port.IMAP.word(), imap);
        ports.put(Port.IMAPS.word(), imaps);
        OwnFolder.make(machine.dir());
        Joined joined = parsed.isPresent()
                ? join(machine, hostName, parsed.get())
                : secret.joinFrontEnd(machine, hostName, this::say);
        Admitting.Welcome welcome = joined.welcome();
        String name = joined.name();
        machine.write(new Machine.FrontEndFile(
                welcome.cluster(), name, address, ports, hostName, welcome.domain(), welcome.nodes()));
        return say("This machine is front end " + name + " of " + welcome.clusterName()
                + ". Run it:\n  posthouse front-end run --dir " + machine.dir());
    }

    record Joined(String name, Admitting.Welcome welcome) {}

    private static Joined join(Machine machine, String hostName, JoinToken token) throws IOException {
        byte[] answer = Join.with(
                token, List.of(hostName), new byte[0], machine.frontEndFolder().resolve("tls"));
        return new Joined(
                token.peer().substring("front-end:".length()), Admitting.read(answer, Admitting.Welcome.class));
    }

    /// An unattended join may be repeated.
    private int joinedAlready(Machine machine, SecretOptions secret) throws IOException {
        if (!secret.given()) {
            throw new IOException(machine.frontEndFolder() + " holds a front end already: run that one, or move the"
                    + " folder and front-end.json away");
        }
        String name = machine.frontEndFile().orElseThrow().name();
        secret.requireName(name);
        return say("This machine is set up already, and stays front end " + name + ".");
    }

    @Command(name = "run", description = "Run this machine's front end in the foreground.")
    void run(
            @Mixin DirOption dir,
            @Parameters(paramLabel = "NAME", arity = "0..1", description = "The front end, in a sample cluster.")
                    Optional<String> name,
            @Option(
                            names = "--beside-node",
                            description = "Allow a node on the same machine, as 'setup' and sample clusters do.")
                    boolean besideNode)
            throws Exception {
        Precedence.take();
        Rush.watch();
        FolderAccess.requireEntry(dir.path());
        FolderKeys.await(dir.path(), MachineService.FRONT_END, name);
        switch (dir.open()) {
            case Machine machine -> {
                FolderAccess.requireForFrontEnd(machine);
                OwnAddress.await(machine, MachineService.FRONT_END);
                FrontEndProcess.run(
                        machine.frontEnd(),
                        besideNode || Files.exists(machine.frontEndFolder().resolve(SetupFolder.BESIDE_NODE)),
                        HealthFile::keep);
            }
            case ClusterFolder sample ->
                FrontEndProcess.run(
                        sample.frontEnd(
                                name.orElseThrow(() -> wrong("missing NAME: a front end of the sample cluster"))),
                        true,
                        _ -> {});
        }
    }
}
