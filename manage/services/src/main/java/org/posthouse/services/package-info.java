/// What concerns a machine or a node as a whole: its folders and processes (`machine`), its health (`health`), the
/// checks of its mail setup (`checks`), and its part in an upgrade ([UpgradeService]). A feature does not belong here.
package org.posthouse.services;
