/// The list of all operations, and how a node runs one of them for the API and the console.
package org.posthouse.operations.catalog;
