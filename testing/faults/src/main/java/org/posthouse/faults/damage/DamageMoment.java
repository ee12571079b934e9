package org.posthouse.faults.damage;

/// The state of a process when its files are damaged.
enum DamageMoment {
    STOPPED,
    KILLED,
    RUNNING
}
