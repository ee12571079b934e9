package org.posthouse.cli;

import picocli.CommandLine.Option;

/// Whether a command that changes something returns when that has taken effect, or as soon as the cluster has taken it
/// down.
final class WaitOption {
    @Option(
            names = "--wait",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Wait until the change has taken effect (default), or only until it is accepted.")
    private boolean wanted;

    boolean wanted() {
        return wanted;
    }
}
