/** One who holds the runtime's certificate and keeps to nothing else. */
@NullMarked
package io.upm.agent.hostile;

import org.jspecify.annotations.NullMarked;
