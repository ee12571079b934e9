package org.posthouse.jmap.web;

import java.util.List;

/// The [WebFixture] that the tests of this package share, each with users of its own.
final class SharedWeb {
    static final WebFixture WEB = WebFixture.forThisProcess(0, _ -> List.of(), _ -> List.of());

    private SharedWeb() {}
}
