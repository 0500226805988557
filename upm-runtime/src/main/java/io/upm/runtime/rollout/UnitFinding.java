package io.upm.runtime.rollout;

import io.upm.runtime.agent.UnitKey;

/**
 * Something that a rollout has found about one unit.
 *
 * @param description a clause that names the unit
 */
public record UnitFinding(UnitKey unit, String description) {
  public String namespace() {
    return unit.namespace();
  }
}
