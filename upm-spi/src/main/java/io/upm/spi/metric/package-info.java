/** The metrics of an engine. */
@org.jspecify.annotations.NullMarked
package io.upm.spi.metric;
