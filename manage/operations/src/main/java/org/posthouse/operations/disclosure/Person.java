package org.posthouse.operations.disclosure;

import java.io.IOException;
import java.net.IDN;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.Removed;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.formats.LogText;
import org.posthouse.mail.WholeAddress;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.client.Failures;

/// Whom a request is about.
///
/// @param user empty for an outsider, as which another tenant's user counts too
/// @param addresses in each spelling
/// @param passedOn former addresses that are somebody else's by now
record Person(Optional<User> user, List<String> addresses, List<String> passedOn) {
    private static final int ALIAS_DEPTH_MAX = 10;

    static Person of(Invocation call, String typed) throws IOException {
        DirectoryImage directory = call.image().directory();
        Optional<User> stored = Optional.ofNullable(directory.removed().get(typed))
                .map(Removed::user)
                .filter(removed -> !removed.address().equals(typed));
        String address = stored.isPresent() ? stored.get().address() : call.address(typed);
        if (WholeAddress.of(address).isEmpty()) {
            throw Failures.invalid(LogText.quoted(address) + " is not an address like ann@example.org");
        }
        Optional<User> user = stored.or(() -> holder(directory, address));
        Set<String> all = new LinkedHashSet<>(List.of(address));
        List<String> passedOn = new ArrayList<>();
        if (user.isPresent()) {
            String name = user.get().address();
            call.control().requireAccount(name);
            all.add(name);
            directory.aliases().values().stream()
                    .filter(alias -> !alias.catchesAll()
                            && holder(directory, alias.address()).equals(user))
                    .forEach(alias -> all.add(alias.address()));
            DirectoryImage whole = call.control().uncutImage().directory();
            for (String former : user.get().formerly()) {
                boolean taken = whole.has(former) && !all.contains(former);
                (taken ? passedOn : all).add(former);
            }
            for (String each : List.copyOf(all)) {
                directory.domains().keySet().stream()
                        .map(domain -> localPart(each) + domain)
                        .filter(other -> directory.unaliased(other).equals(each))
                        .forEach(all::add);
            }
        }
        List<String> spellings = all.stream()
                .flatMap(each -> Stream.of(
                        each, Addresses.withAsciiDomain(each), localPart(each) + IDN.toUnicode(Addresses.domain(each))))
                .filter(each -> WholeAddress.of(each).isPresent())
                .distinct()
                .toList();
        return new Person(user, spellings, passedOn);
    }

    private static String localPart(String address) {
        return address.substring(0, address.lastIndexOf('@') + 1);
    }

    /// An alias with several targets is nobody's own address.
    private static Optional<User> holder(DirectoryImage directory, String address) {
        String name = directory.unaliased(address);
        for (int depth = 0; depth < ALIAS_DEPTH_MAX && directory.aliases().containsKey(name); depth++) {
            List<String> targets = directory.aliases().get(name).targets();
            if (targets.size() != 1) {
                return Optional.empty();
            }
            name = directory.unaliased(targets.getFirst());
        }
        String last = name;
        return Optional.ofNullable(directory.users().get(directory.currentAddress(last)))
                .or(() -> directory.removed(last).map(Removed::user));
    }

    /// The stored name of the account; `""` for an outsider.
    String storedAs() {
        return user.map(User::storedAs).orElse("");
    }

    boolean isIn(String text) {
        return addresses.stream().anyMatch(each -> WholeAddress.search(each).test(text));
    }
}
