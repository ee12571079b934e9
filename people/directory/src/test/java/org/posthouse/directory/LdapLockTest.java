package org.posthouse.directory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.change.RestoreEvent;

class LdapLockTest extends LdapFixture {
    @Test
    void neitherASyncNorARestoreLiftsALock() throws Exception {
        person("ann");
        sync();
        var saved = new RestoreEvent.DirectoryRestored(image(), true);
        cluster.run(new AddressingCommand.SetLocked(at("ann"), true));
        change("ann", "title", "Clerk");
        sync();
        assertThat(user("ann").stateText()).isEqualTo("locked");
        assertThat(user("ann").takesMail()).isTrue();
        assertThat(sync().changes()).isEmpty();
        assertThat(saved.applyTo(ClusterImage.EMPTY.directory(image()), 1, 0)
                        .directory()
                        .users()
                        .get(at("ann"))
                        .locked())
                .isTrue();
        cluster.run(new AddressingCommand.SetLocked(at("ann"), false));
        assertThat(user("ann").enabled()).isTrue();
    }
}
