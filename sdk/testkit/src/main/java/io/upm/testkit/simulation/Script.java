package io.upm.testkit.simulation;

import java.util.List;

/**
 * The input of a history.
 *
 * @param seed the seed of all randomness
 * @param faults the faults to inject
 */
record Script(long seed, List<Fault> faults) {}
