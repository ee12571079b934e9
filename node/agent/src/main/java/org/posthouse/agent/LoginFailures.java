package org.posthouse.agent;

import java.util.function.Consumer;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.login.LoginFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes on what one front end counts as a failed log-in to all others, so that whoever guesses passwords gets no more
/// tries by going from one to the next. Each front end tells one node; one that is lost is one try more.
final class LoginFailures implements LinkService {
    private static final Logger LOG = LoggerFactory.getLogger(LoginFailures.class);

    private final Consumer<LoginFailure> others;

    /// @param others tells all front ends that are linked to this node
    LoginFailures(Consumer<LoginFailure> others) {
        this.others = others;
    }

    @Override
    public void notice(Link from, Opening head, byte[] message) {
        try {
            LoginFailure failure = LoginFailure.parse(head.field("line"));
            if (from.peer().equals("front-end:" + failure.frontEnd())) {
                others.accept(failure);
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("Malformed login failure report from {}: {}", from.peer(), e.getMessage());
        }
    }
}
