/**
 * Accesses object stores through the mover program, so that the data never passes through the
 * agent.
 */
@NullMarked
package io.upm.agent.store;

import org.jspecify.annotations.NullMarked;
