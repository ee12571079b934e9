/// Metrics, their history, and alerts.
package org.posthouse.monitoring;
