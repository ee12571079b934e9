/// What a node does about a damaged replica of a virtual server. docs/design/damage.md has the rules.
package org.posthouse.agent.damage;
