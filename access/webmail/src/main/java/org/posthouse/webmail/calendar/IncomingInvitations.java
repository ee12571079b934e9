package org.posthouse.webmail.calendar;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.Arrived;
import org.posthouse.delivery.CalendarPart;
import org.posthouse.delivery.DeliveryHead;
import org.posthouse.delivery.Outgoing;
import org.posthouse.delivery.rules.RuleDelivery;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.MailStore;
import org.posthouse.scheduling.CalendarScheduler;

/// Files the calendar parts of delivered mail before its sender is answered, so a lost owner loses none.
///
/// @param next takes all else
public record IncomingInvitations(Outgoing next, Supplier<CalendarScheduler> scheduler) implements Outgoing {
    @Override
    public Optional<Answer> refusal(String virtualServer) {
        return next.refusal(virtualServer);
    }

    @Override
    public Action.Delivered enqueue(MailStore store, Action.Enqueue message, Duration deadline) {
        return next.enqueue(store, message, deadline);
    }

    @Override
    public Optional<RuleDelivery> rules(MailStore store, DeliveryHead head) {
        return next.rules(store, head);
    }

    @Override
    public void delivered(MailStore store, Arrived message) {
        next.delivered(store, message);
    }

    @Override
    public void deliveredCalendar(MailStore store, CalendarPart part, List<String> users) {
        users.forEach(user -> scheduler
                .get()
                .filer()
                .fromMail(store, user, part.deliveryId(), part.author(), part.text(), part.method()));
    }
}
