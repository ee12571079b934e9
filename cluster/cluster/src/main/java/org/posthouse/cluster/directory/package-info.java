/// Users, domains and identity providers as the image holds them, and the decisions on commands that change them.
package org.posthouse.cluster.directory;
