package org.posthouse.cluster.change;

import java.util.Optional;
import java.util.regex.Pattern;
import org.posthouse.cluster.ClusterImage;

/// An erased person's address has left the history and the remembered answers. From feature level 30 on.
public record HistoryErased(String address) implements Event.Family {
    @Override
    public Optional<String> told() {
        return Optional.empty();
    }

    @Override
    public ClusterImage applyTo(ClusterImage image, long version, long at) {
        Pattern whole = Pattern.compile(
                "(?<![\\p{L}\\p{N}._+-])" + Pattern.quote(address) + "(#\\d+)?(?![\\p{L}\\p{N}-]|\\.[\\p{L}\\p{N}])");
        return image.retold(text -> whole.matcher(text).replaceAll("(erased)"));
    }
}
