package org.posthouse.cluster;

import java.util.List;

/// The resource properties that make the owner of a virtual server listen for clients itself.
public final class ServicePorts {
    /// The port in the clear, with STARTTLS.
    public static final String PORT = "port";

    /// The port in TLS from the first byte.
    public static final String TLS_PORT = "tls-port";

    /// The port of `smtp` for users' own mail.
    public static final String SUBMISSION_PORT = "submission-port";

    public static final List<String> PORTS = List.of(PORT, TLS_PORT, SUBMISSION_PORT);
    public static final int PORT_MAX = 65_535;

    /// An SMTP client that greets with this name counts as a stranger, so that `validate` can test from any network.
    public static final String PROBE_HELO = "posthouse.invalid";

    private ServicePorts() {}

    /// Declares a port property, which is empty unless it is set.
    public static Setting<String> setting(String name, String what) {
        return Setting.ofResource(name, what, "", "|[1-9]\\d{0,4}");
    }
}
