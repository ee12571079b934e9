/// The HTTP API, and who may do what.
package org.posthouse.admin;
