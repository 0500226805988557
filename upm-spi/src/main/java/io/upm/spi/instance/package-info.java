/** One database instance, as seen by the agent in its Pod. */
@NullMarked
package io.upm.spi.instance;

import org.jspecify.annotations.NullMarked;
