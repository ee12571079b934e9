package org.posthouse.cluster;

import org.posthouse.cluster.directory.Profile;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.cluster.flow.MailFlow;
import org.posthouse.cluster.flow.OutgoingMail;
import org.posthouse.cluster.flow.Scanning;

/// A Jackson value filter that omits a part of the image while it has its default value, so that releases which do
/// not know the part can read the rest. Jackson omits what the filter equals.
public final class OmitDefault {
    @Override
    public boolean equals(Object value) {
        return value == null
                || Acme.NONE.equals(value)
                || Certificates.NONE.equals(value)
                || ClusterSettings.NONE.equals(value)
                || FrontEnds.NONE.equals(value)
                || MailFlow.NONE.equals(value)
                || OutgoingMail.DIRECT.equals(value)
                || Profile.NONE.equals(value)
                || Providers.NONE.equals(value)
                || Registry.EMPTY.equals(value)
                || Scanning.NONE.equals(value);
    }

    @Override
    public int hashCode() {
        return 0;
    }
}
