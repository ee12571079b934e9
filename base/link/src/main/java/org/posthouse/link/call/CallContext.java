package org.posthouse.link.call;

import java.util.Map;
import java.util.Optional;
import org.posthouse.link.Link;

/// What a handler knows of a call besides its request.
///
/// @param peer the caller's name, such as `node:n1` or `operator:admin`
/// @param link empty if this node calls itself
/// @param fields all head fields
public record CallContext(String peer, Optional<Link> link, Map<String, String> fields) {}
