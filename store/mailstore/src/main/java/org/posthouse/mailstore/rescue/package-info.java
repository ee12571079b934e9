/// Reads what is left of a stopped replica, without changing it (docs/design/rescue.md). Read [RescuedStore] first.
package org.posthouse.mailstore.rescue;
