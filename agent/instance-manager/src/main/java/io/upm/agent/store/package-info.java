/**
 * Accesses object stores through the mover program, so that the data never passes through the
 * agent.
 */
@org.jspecify.annotations.NullMarked
package io.upm.agent.store;
