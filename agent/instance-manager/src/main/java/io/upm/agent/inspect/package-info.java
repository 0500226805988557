/** Inspects the engine's container: the programs of its image, and its OOM kills. */
@NullMarked
package io.upm.agent.inspect;

import org.jspecify.annotations.NullMarked;
