/// The mail protocols as resource types.
package org.posthouse.services.protocol;
