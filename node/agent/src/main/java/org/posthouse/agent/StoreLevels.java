package org.posthouse.agent;

import org.posthouse.cluster.ClusterImage;

/// Which level of the store goes with which feature level (HACKING.md, "What is stored").
final class StoreLevels {
    private StoreLevels() {}

    /// The highest that every node of a cluster can apply by.
    static int of(ClusterImage image) {
        int features = image.created() ? image.featureLevel() : 1;
        if (features >= ClusterImage.ACCOUNT_SECURITY_LEVEL) {
            return 13;
        }
        if (features >= ClusterImage.ACCIDENTS_LEVEL) {
            return 12;
        }
        if (features >= ClusterImage.SCHEDULING_LEVEL) {
            return 11;
        }
        if (features >= ClusterImage.WEBMAIL_LEVEL) {
            return 10;
        }
        if (features >= ClusterImage.ORGANISATION_LEVEL) {
            return 9;
        }
        if (features >= ClusterImage.RULES_LEVEL) {
            return 8;
        }
        if (features >= ClusterImage.RECORDS_LEVEL) {
            return 7;
        }
        if (features >= ClusterImage.LARGE_STORE_LEVEL) {
            return 6;
        }
        if (features >= 12) {
            return 5;
        }
        if (features >= 10) {
            return 4;
        }
        return features >= ClusterImage.MAIL_RULES_LEVEL ? 3 : 1;
    }
}
