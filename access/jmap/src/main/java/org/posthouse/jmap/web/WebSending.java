package org.posthouse.jmap.web;

import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.jmap.sending.Sending;
import org.posthouse.smtp.SenderAddresses;
import org.posthouse.smtp.SmtpType;
import org.posthouse.transport.Ways;

/// Lets JMAP send by the SMTP of its virtual server.
public final class WebSending {
    private final SmtpType smtp;
    private final Ways ways;
    private final Supplier<ClusterImage> image;
    private final SenderAddresses addresses;

    public WebSending(SmtpType smtp, Ways ways, Supplier<ClusterImage> image) {
        this.smtp = smtp;
        this.ways = ways;
        this.image = image;
        this.addresses = new SenderAddresses(() -> image.get().directory());
    }

    public Sending of(String virtualServer) {
        return new Sending(addresses::of, () -> smtp.submitter(virtualServer, ways::owner), this::profile);
    }

    private Sending.Profile profile(String address) {
        DirectoryImage.User user = image.get().directory().users().get(address);
        return user == null
                ? Sending.Profile.NONE
                : new Sending.Profile(
                        user.displayName(), user.formerly(), addresses.delegated(address), user.enabled());
    }
}
