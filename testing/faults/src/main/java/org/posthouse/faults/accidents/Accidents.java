package org.posthouse.faults.accidents;

import java.util.ArrayList;
import java.util.List;

/// All accidents, by subject in alphabetical order.
final class Accidents {
    private Accidents() {}

    static List<Accident> all() {
        List<Accident> all = new ArrayList<>();
        // Addresses and names
        all.add(new AllStartAtOnce());
        all.add(new FollowedNames());
        all.add(new NewAddresses());
        all.add(new NewNameServer());

        // Certificates and the CA
        all.add(new BootInTheFuture());
        all.add(new StolenAuthority());

        // Clocks
        all.add(new WrongClock());

        // Disks, files and front ends
        all.add(new ClonedFrontEnd());
        all.add(new LostDisk());
        all.add(new Maintenance());
        all.add(new WrongOwner());

        // Exports and reads
        all.add(new CutOffReader());
        all.add(new DeletedEvent());

        // Mail flow and catching up
        all.add(new MovedRecipient());
        all.add(new Reboots());

        // Ports, links and what status says
        all.add(new BlockedPort());
        all.add(new CutOffFrontEnd());
        all.add(new TwoNodesDead());

        // Recoveries
        all.add(new LostMajority());
        all.add(new LostReplicas());
        all.add(new SwitchAfterMove());

        // Snapshots and clones of nodes
        all.add(new ClonedNode());
        all.add(new SnapshotRemembered());
        all.add(new SnapshotUnknown());

        return all;
    }
}
