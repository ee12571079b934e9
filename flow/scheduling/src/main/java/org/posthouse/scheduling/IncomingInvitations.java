package org.posthouse.scheduling;

import java.util.List;
import org.posthouse.delivery.DeliveryFeature;
import org.posthouse.delivery.DeliveryStep;
import org.posthouse.delivery.IncomingMail;

/// Files the calendar parts of delivered mail before its sender is answered, so a lost owner loses none.
public record IncomingInvitations(InvitationFiler filer) implements DeliveryFeature {
    @Override
    public List<DeliveryStep> deliverySteps() {
        return List.of(DeliveryStep.at(DeliveryStep.Stage.CALENDARS, this::file));
    }

    private void file(IncomingMail mail) {
        mail.calendar().ifPresent(part -> {
            for (String user : mail.filed().keeping().get()) {
                filer.fromMail(mail.store(), user, part.deliveryId(), part.author(), part.text(), part.method());
            }
        });
    }
}
