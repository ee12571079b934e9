package org.posthouse.cli;

import picocli.CommandLine.Option;

/// `--json`, for programs that read what a command prints.
final class JsonOption {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    boolean wanted() {
        return json;
    }
}
