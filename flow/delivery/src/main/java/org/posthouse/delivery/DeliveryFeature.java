package org.posthouse.delivery;

import java.util.List;
import org.posthouse.feature.Feature;

/// A feature that has a say in incoming mail.
public interface DeliveryFeature extends Feature {
    /// Steps of one stage run in the order in which their features were added to the node.
    List<DeliveryStep> deliverySteps();
}
