/** The metrics of an engine. */
@NullMarked
package io.upm.spi.metric;

import org.jspecify.annotations.NullMarked;
