/** Tests with a client that has the runtime's certificate but violates the protocol. */
@NullMarked
package io.upm.agent.hostile;

import org.jspecify.annotations.NullMarked;
