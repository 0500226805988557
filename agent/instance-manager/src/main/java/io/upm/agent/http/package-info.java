/** Serves probes and metrics over plain HTTP. */
@NullMarked
package io.upm.agent.http;

import org.jspecify.annotations.NullMarked;
