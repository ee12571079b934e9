/// How a feature plugs into a node: it is handed one [LocalNode], and lists what it brings as a [Feature]
/// (docs/design/features.md).
package org.posthouse.feature;
