/// `node rescue`: writes what can be read in a stopped node's folder to files (docs/rescue.md). Read [NodeRescue]
/// first.
package org.posthouse.operations.rescue;
