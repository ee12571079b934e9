package org.posthouse.cli;

import java.util.List;
import java.util.concurrent.Callable;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.machine.DetachedProcesses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `posthouse down`: stops a sample cluster; its state stays.
@Command(
        name = "down",
        mixinStandardHelpOptions = true,
        description = "Stop a sample cluster. Its state stays; 'up' brings it back.")
final class DownCommand extends LocalCommand implements Callable<Integer> {
    @Mixin
    private DirOption dir;

    @Override
    public Integer call() throws Exception {

        ClusterFolder folder = dir.sample();
        List<ProcessHandle> living = folder.living();
        DetachedProcesses.stop(living);
        say(living.isEmpty() ? "It was not running." : "Stopped " + living.size() + " processes.");
        return 0;
    }
}
