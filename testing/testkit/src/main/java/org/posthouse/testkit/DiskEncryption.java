package org.posthouse.testkit;

/// What the file system of a [PowerDisk] encrypts.
public enum DiskEncryption {
    NONE,
    /// The folders that are given a policy.
    POSSIBLE,
    /// All new files, with a key that the kernel makes at boot.
    EVERYTHING
}
