package org.posthouse.scheduling;

import java.util.List;
import java.util.stream.Stream;
import org.posthouse.calendars.CalendarRecords;
import org.posthouse.delivery.DeliveryFeature;
import org.posthouse.delivery.DeliveryStep;
import org.posthouse.delivery.IncomingMail;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.scheduling.share.Grants;
import org.posthouse.scheduling.share.SharedCalendars;
import org.posthouse.scheduling.share.SharedView;

/// Files the calendar parts of delivered mail before its sender is answered, so a lost owner loses none.
public record IncomingInvitations(InvitationFiler filer) implements DeliveryFeature {
    @Override
    public List<RecordKind<?>> recordKinds() {
        return Stream.concat(
                        CalendarRecords.recordKinds().stream(),
                        Stream.of(
                                Outbox.ENTRIES,
                                Outbox.ACTIVE,
                                Outbox.NEXT,
                                ScheduleInbox.MESSAGES,
                                ScheduleInbox.NEXT,
                                ScheduleTags.KIND,
                                Grants.KIND,
                                SharedCalendars.SHARERS,
                                SharedCalendars.PERSONAL,
                                SharedView.ALARMS))
                .toList();
    }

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
