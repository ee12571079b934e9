package org.posthouse.operations.client;

import java.io.IOException;
import java.util.Base64;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.delivery.rules.ScriptRefusal;
import org.posthouse.http.ProblemType;
import org.posthouse.link.Link;
import org.posthouse.services.store.ScriptService;
import org.posthouse.services.store.TransferService;

/// Reaches a user's Sieve scripts at the owner of their mail, and waits for a failover to end.
public record ScriptClient(ClusterControl control, DirectoryImage.User user) {
    /// @param typed a user's address or name
    public static ScriptClient of(ClusterControl control, String typed) throws IOException {
        ClusterImage image = control.image();
        Failures.requireLevel(image, ClusterImage.RULES_LEVEL, "Sieve");
        if (control.restricted()) {
            throw Failures.refused("a restricted operator may not read or change users' scripts");
        }
        String address = Accounts.address(image, typed);
        control.requireAccount(address);
        return new ScriptClient(control, Accounts.existing(image, address));
    }

    /// Does not wait for a link: the node may be dead, and the next image name another.
    private Link owner(ClusterImage image) throws IOException {
        String node = TransferService.node(image, user.virtualServer());
        if (control.standing().stream().noneMatch(link -> link.peer().equals("node:" + node))) {
            throw new IOException("there is no link to " + node + ", which owns " + user.virtualServer());
        }
        return control.own(node);
    }

    public ScriptService.Reply ask(ScriptService.Verb verb, String name) throws IOException {
        return ask(verb, name, new byte[0]);
    }

    /// @throws ScriptRefusal as the owner has it
    public ScriptService.Reply ask(ScriptService.Verb verb, String name, byte[] source) throws IOException {
        var request = new ScriptService.Request(
                user.address(), verb, name, Base64.getEncoder().encodeToString(source));
        long endNanos = System.nanoTime() + TransferService.OWNER_WITHIN.toNanos();
        int attempts = 0;
        while (true) {
            ClusterImage image = control.image();
            try {
                Link owner = owner(image);
                attempts++;
                return ScriptService.ask(owner, request);
            } catch (ScriptRefusal e) {
                if (attempts > 1 && verb == ScriptService.Verb.DELETE && e.reason() == ScriptRefusal.Reason.NOT_FOUND) {
                    return ask(ScriptService.Verb.LIST, ""); // the lost attempt has deleted it
                }
                throw e;
            } catch (IOException e) {
                if (System.nanoTime() - endNanos > 0) {
                    throw Failures.of(ProblemType.UNAVAILABLE, e.getMessage());
                }
                ClusterControl.pause();
            }
        }
    }
}
