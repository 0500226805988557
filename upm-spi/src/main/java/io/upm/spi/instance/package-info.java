/** One database instance, as seen by the agent in its Pod. */
@org.jspecify.annotations.NullMarked
package io.upm.spi.instance;
