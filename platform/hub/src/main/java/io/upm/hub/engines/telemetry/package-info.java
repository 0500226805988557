/** A database's activity, logs, metrics and events. */
@NullMarked
package io.upm.hub.engines.telemetry;

import org.jspecify.annotations.NullMarked;
