/// `faults damage`: damages each kind of file that docs/design/files.md lists. Read `DamageCampaign` first.
package org.posthouse.faults.damage;
