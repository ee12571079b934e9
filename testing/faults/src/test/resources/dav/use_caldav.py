"""Arguments: the server's address, user, password, certificate authority."""
import sys
import time
from datetime import datetime, timedelta, timezone

import caldav
from caldav.elements import dav
from caldav.lib.vcal import create_ical

site, user, password, authority = sys.argv[1:]
principal = caldav.DAVClient(site, username=user, password=password, ssl_verify_cert=authority).principal()
calendar = principal.make_calendar(name="Büro")
assert [each.name for each in principal.calendars()] == ["Calendar", "Büro"]
calendar.set_properties([dav.DisplayName("Office")])
assert calendar.get_property(dav.DisplayName()) == "Office"
copy = calendar.objects(load_objects=True)


def day(number, hour=0):
    return datetime(2027, 1, number, hour, tzinfo=timezone.utc)


event = calendar.save_event(dtstart=day(4, 9), dtend=day(4, 10), summary="Stand-up", rrule={"FREQ": "WEEKLY"})
task = calendar.save_todo(summary="Order paper")
assert len(calendar.date_search(day(11), day(19), expand=True)[0].vobject_instance.vevent_list) == 2
assert calendar.date_search(day(12), day(13)) == []
assert "20270111T090000Z" in calendar.freebusy_request(day(11), day(12)).data
assert len(calendar.todos()) == 1
task.complete()
assert calendar.todos() == []
assert [len(each) for each in copy.sync()] == [2, 0]
calendar.event_by_uid(event.id).delete()
assert [len(each) for each in copy.sync()] == [0, 1]
calendar.delete()
assert len(principal.calendars()) == 1

assert principal.client.check_scheduling_support()
colleague = caldav.DAVClient(site, username="user3@example.org", password=password, ssl_verify_cert=authority).principal()
start = datetime.now(timezone.utc).replace(microsecond=0) + timedelta(days=2)
end = start + timedelta(hours=1)
meeting = principal.calendars()[0].save_with_invites(
    create_ical(objtype="VEVENT", dtstart=start, dtend=end, summary="Review"), attendees=[colleague]
)


def notice(of):
    for _ in range(600):
        for item in of.schedule_inbox().get_items():
            return item
        time.sleep(0.1)
    raise TimeoutError("nothing has come")


notice(colleague).accept_invite()
assert "METHOD:REPLY" in notice(principal).data
assert meeting.load().vobject_instance.vevent.attendee.params["PARTSTAT"] == ["ACCEPTED"]
meeting.delete()
