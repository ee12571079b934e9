/// The web console and the account page.
package org.posthouse.console;
