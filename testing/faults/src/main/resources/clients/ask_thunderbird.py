"""Asks a running Thunderbird by the protocol of its test driver (Marionette). Arguments: port, then
`open PASSWORD`: it gets to know the password, the account's folders, and then shows the INBOX; or
`dav URL PASSWORD`: it finds calendars and address books there, adds to each, and prints what it then has; or
`state`: prints `count N`, what its list says there is, `has SUBJECT` for each message, and `window TITLE` for each window
and `error TEXT` for each error about IMAP beyond the main one. It does not answer while it asks or warns its user."""
import json
import socket
import sys
import time

port, what, *arguments = sys.argv[1:]
connection = socket.create_connection(("127.0.0.1", int(port)), timeout=30)
stream = connection.makefile("rb")

FOLDERS = """
const { MailServices } = ChromeUtils.importESModule("resource:///modules/MailServices.sys.mjs");
const server = MailServices.accounts.allServers.find(each => each.type == "imap");
const pane = Services.wm.getMostRecentWindow("mail:3pane");
const folder = flag => server.rootFolder.getFolderWithFlags(flag);
const known = flag => !!folder(flag) && folder(flag).QueryInterface(Ci.nsIMsgImapMailFolder).verifiedAsOnlineFolder;
const [INBOX, TRASH] = [0x1000, 0x100];
"""
LOG_IN = """
const login = Cc["@mozilla.org/login-manager/loginInfo;1"].createInstance(Ci.nsILoginInfo);
login.init("imap://127.0.0.1", null, "imap://127.0.0.1", server.username, arguments[0], "", "");
const imap = Cc["@mozilla.org/messenger/imapservice;1"].getService(Ci.nsIImapService);
return Services.logins.addLoginAsync(login)
    .then(() => { imap.discoverAllFolders(server.rootFolder, null, pane.msgWindow); });
"""
SHOW = """
// Or it would later open a connection for each, which would look like one that it had lost.
server.rootFolder.descendants.filter(each => each != folder(INBOX)).forEach(each => each.clearFlag(Ci.nsMsgFolderFlags.Offline));
pane.document.getElementById("tabmail").currentAbout3Pane.displayFolder(folder(INBOX).URI);
"""
DAV = """
const [site, password] = arguments;
const load = name => ChromeUtils.importESModule(`resource:///modules/${name}.sys.mjs`);
const until = async test => { while (!await test()) await new Promise(done => pane.setTimeout(done, 100)); };
return (async () => {
    const login = Cc["@mozilla.org/login-manager/loginInfo;1"].createInstance(Ci.nsILoginInfo);
    login.init(site, null, "mail", server.username, password, "", "");
    await Services.logins.addLoginAsync(login);
    const { cal } = load("calendar/calUtils");
    const [[found]] = (await cal.provider.detection.detect(server.username, password, site, false, [], {})).values();
    cal.manager.registerCalendar(found);
    const calendar = cal.manager.getCalendarById(found.id);
    const events = () => calendar.getItemsAsArray(Ci.calICalendar.ITEM_FILTER_TYPE_EVENT, 0, null, null);
    await until(async () => (await events()).length);
    const [event] = await events();
    await calendar.addItem(Object.assign(event.clone(), { id: "new", title: "added" }));
    await calendar.modifyItem(Object.assign(event.clone(), { title: event.title + " edited" }), event);
    const { CalAttendee } = load("CalAttendee");
    const meeting = Object.assign(event.clone(), { id: "meeting", title: "meeting" });
    meeting.startDate = meeting.endDate = cal.createDateTime("20970104T100000Z");
    meeting.organizer = new CalAttendee(`ORGANIZER:${calendar.getProperty("organizerId")}`);
    meeting.addAttendee(new CalAttendee("ATTENDEE;RSVP=TRUE:mailto:user1@example.org"));
    await calendar.addItem(meeting);
    const busy = await new Promise(done => cal.freeBusyService.getFreeBusyIntervals(
        `mailto:${server.username}`, event.startDate, cal.createDateTime("20270105T000000Z"),
        Ci.calIFreeBusyInterval.BUSY_ALL, { onResult: (_, periods) => done(periods) }));

    const books = await load("CardDAVUtils").CardDAVUtils.detectAddressBooks(server.username, password, site);
    const [own, directory] = books.map(book => book.create());
    await until(() => own.childCards.length && own._syncToken && directory.childCards.length);
    own.addCard(load("VCardUtils").VCardUtils.vCardToAbCard("BEGIN:VCARD\\r\\nVERSION:4.0\\r\\nFN:added\\r\\nEND:VCARD\\r\\n"));
    await until(() => own.childCards.filter(card => card.getProperty("_etag", "")).length == 2);
    own._syncToken = "expired";
    await own.syncWithServer();
    await directory.syncWithServer();
    return [...own.childCards.map(card => card.displayName).sort(), directory.readOnly ? "read-only" : "writable", busy.length].join();
})();
"""
STATE = """
const lines = ["count " + folder(INBOX).getTotalMessages(false)];
for (const message of folder(INBOX).messages) {
    lines.push("has " + message.mime2DecodedSubject);
}
for (const window of Services.wm.getEnumerator(null)) {
    if (window != pane) {
        lines.push("window " + window.document.title + " " + window.location);
    }
}
for (const said of Services.console.getMessageArray()) {
    if (said instanceof Ci.nsIScriptError && !(said.flags & Ci.nsIScriptError.warningFlag) && /imap/i.test(said.message)) {
        lines.push("error " + said.message.replace(/\\s+/g, " "));
    }
}
return lines.join("\\n");
"""


def receive():
    """One answer: its length in bytes, a colon, JSON."""
    length = b""
    while not length.endswith(b":"):
        length += stream.read(1) or sys.exit("Thunderbird closed the connection")
    return json.loads(stream.read(int(length[:-1])))


def ask(name, parameters):
    message = json.dumps([0, 1, name, parameters]).encode()
    connection.sendall(str(len(message)).encode() + b":" + message)
    _, _, error, result = receive()
    if error:
        sys.exit(f"{name}: {error}")
    return result


def run(script, *values):
    return ask("WebDriver:ExecuteScript", {"script": FOLDERS + script, "args": values})["value"]


receive()
ask("WebDriver:NewSession", {})
ask("Marionette:SetContext", {"value": "chrome"})
if what == "open":
    while not run("return !!pane?.msgWindow && !!pane.document.getElementById('tabmail')?.currentAbout3Pane?.displayFolder;"):
        time.sleep(0.2)
    run(LOG_IN, *arguments)
    # One after the other: Thunderbird counts an INBOX twice that it selects while it asks for the folders the first time.
    while not run("return known(INBOX) && known(TRASH);"):
        time.sleep(0.2)
    run(SHOW)
elif what == "dav":
    print(run(DAV, *arguments))
else:
    print(run(STATE))
ask("WebDriver:DeleteSession", {})
