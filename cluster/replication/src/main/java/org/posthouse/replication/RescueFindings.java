package org.posthouse.replication;

/// Takes what a rescue finds in a stopped node's files.
public interface RescueFindings {
    /// Reports something that is missing from the output, or may be.
    void lost(Object where, String text);

    /// Reports something that is no loss by itself.
    void note(Object where, String text);
}
