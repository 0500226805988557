package io.upm.testkit.simulation;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;

/**
 * {@link io.upm.spi.topology.TopologyManager#decide}, or a mutant of it.
 *
 * @param <S> the record of {@code spec}
 * @param <O> the observation
 */
@FunctionalInterface
public interface Decider<S extends Record, O> {
  Decision decide(S spec, O observed, Memory memory);
}
