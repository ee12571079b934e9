/// Gathers the facts that validation and support cases need.
package org.posthouse.agent.validation;
