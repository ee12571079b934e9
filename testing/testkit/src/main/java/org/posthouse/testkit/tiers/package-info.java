/// Decides which tests a run has (docs/testing.md).
///
/// A test is *quick* unless `testing/heavy-tests.txt` assigns it to another *part* ([HeavyTests]). [TierFilter] lets
/// JUnit run only the chosen parts. For CI, [Rotation] chooses them, [TestMeter] measures each test, and [QuickBudget]
/// names the classes that have outgrown the quick tier. `.ci/tiers` runs [TiersMain] from source, before the build, so
/// all that it uses needs only the JDK.
///
/// On disk: `~/.cache/posthouse/passed.properties`, which says what has passed on this machine, and when.
package org.posthouse.testkit.tiers;
