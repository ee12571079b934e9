package org.posthouse.console;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.posthouse.admin.Caller;
import org.posthouse.admin.Permission;

/// What every template knows of the request.
///
/// @param caller empty on the way in
/// @param now in the browser's time zone
/// @param notice what the last action did, or `""`
record Frame(String cluster, String path, Optional<Caller> caller, ZonedDateTime now, String notice) {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.US);
    private static final DateTimeFormatter THIS_YEAR = DateTimeFormatter.ofPattern("d MMM, HH:mm", Locale.US);
    private static final DateTimeFormatter OTHER_YEAR = DateTimeFormatter.ofPattern("d MMM yyyy, HH:mm", Locale.US);

    List<Menu.Section> menu() {
        return caller.map(Menu::of).orElse(List.of());
    }

    boolean may(Permission permission) {
        return caller.filter(who -> who.may(permission)).isPresent();
    }

    /// The value of `aria-current`; null leaves the attribute out.
    String current(Menu.Link link) {
        return path.equals(link.path()) || path.startsWith(link.path() + "/") ? "page" : null;
    }

    /// Milliseconds since 1970, with as much of the date as is needed.
    String time(long millis) {
        ZonedDateTime then = Instant.ofEpochMilli(millis).atZone(now.getZone());
        if (then.getYear() != now.getYear()) {
            return OTHER_YEAR.format(then);
        }
        return (then.getDayOfYear() == now.getDayOfYear() ? TODAY : THIS_YEAR).format(then);
    }
}
