package org.posthouse.link.call;

import java.util.function.Function;

/// Says where a [LinkCall] is answered.
public sealed interface CallTarget<Q> {
    /// Any node answers, or one that the caller picks.
    record AnyNode<Q>() implements CallTarget<Q> {}

    /// Every node answers for itself.
    record AllNodes<Q>() implements CallTarget<Q> {}

    /// The owner of a user's mail answers.
    record User<Q>(Function<Q, String> address) implements CallTarget<Q> {}

    /// The owner of a virtual server answers.
    record Server<Q>(Function<Q, String> name) implements CallTarget<Q> {}
}
