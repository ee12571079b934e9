package org.posthouse.jmap.web;

/// Routes under `/jmap/`, which are served by the owner of the user's mail. A front end repeats a request at the next
/// owner, so a route must be good for that.
public interface MailRoutes {
    void register(MailRouter router);
}
