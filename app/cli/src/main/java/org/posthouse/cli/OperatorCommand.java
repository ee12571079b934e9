package org.posthouse.cli;

/// A command that consists of subcommands.
abstract class OperatorCommand extends LocalCommand implements Runnable {

    /// Without a subcommand: says which there are.
    @Override
    public final void run() {
        String known = String.join(
                ", ",
                commandLine().getSubcommands().entrySet().stream()
                        .filter(one ->
                                !one.getValue().getCommandSpec().usageMessage().hidden())
                        .map(one -> one.getKey())
                        .toList());
        throw wrong("say which: " + known);
    }
}
