package org.posthouse.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.posthouse.delivery.rules.SieveScripts;

/// A user's Sieve scripts as they were read from an old server or its files.
///
/// @param sources by name, the active one first
/// @param active its name, or `""`
/// @param problems with those that could not be read
public record OldScripts(Map<String, byte[]> sources, String active, List<String> problems) {
    /// Of scripts in a listing.
    public static final int LISTED_MAX = 1000;

    public interface Source {
        byte[] read(String name) throws IOException, Unreadable;
    }

    /// One script cannot be read, but others may be.
    public static final class Unreadable extends Exception {
        public Unreadable(String reason) {
            super(reason);
        }
    }

    /// Keeps no more than a user may store.
    public static OldScripts read(Collection<String> names, String active, Source source) throws IOException {
        OldScripts old = new OldScripts(new LinkedHashMap<>(), active, new ArrayList<>());
        long total = 0;
        for (String name : Stream.concat(Stream.of(active), names.stream().sorted())
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList()) {
            try {
                byte[] bytes = source.read(name);
                if (total + bytes.length > SieveScripts.TOTAL_BYTES_MAX) {
                    throw new Unreadable("the scripts together exceed " + SieveScripts.TOTAL_BYTES_MAX + " bytes");
                }
                total += bytes.length;
                old.sources.put(name, bytes);
            } catch (Unreadable e) {
                old.problems.add(old.leftOut(name, e.getMessage()));
            }
        }
        return old;
    }

    String title(String name) {
        return (name.equals(active) ? "The active Sieve script '" : "Sieve script '") + name + "'";
    }

    String leftOut(String name, String reason) {
        return title(name) + " is left out: " + reason;
    }
}
