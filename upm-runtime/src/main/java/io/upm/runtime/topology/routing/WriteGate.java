package io.upm.runtime.topology.routing;

import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.Optional;

/**
 * Keeps the read-write Service away from a new primary until that is writable. Clients retry a
 * refused connection, but a write that a read-only server rejects is an error for their users. Has
 * no side effects.
 *
 * <p>The Service keeps the closed port of the old primary for as long as it can. Selecting no Pod
 * in between would be a second update, which kube-proxy delays by up to a second.
 */
public record WriteGate(Routes routes, Memory memory) {

  /** How far the promotion of the persisted primary is. */
  public enum Promotion {
    /** It is expected to end before the old primary accepts connections again. */
    IN_PROGRESS,
    /** It has failed, or is slow. */
    DELAYED,
    /** A step has just made the primary writable. */
    DONE
  }

  /** What to do with the read-write Service. */
  public enum Action {
    SELECT_TARGET,
    KEEP_SELECTION,
    SELECT_NOTHING
  }

  /**
   * Decides on the Service.
   *
   * @param target see {@link RoutePlan#writeTarget}
   * @param selected the only Pod that the Service selects now
   */
  public Action decide(String target, Optional<String> selected, Promotion promotion) {
    if (promotion == Promotion.DONE
        || selected.equals(Optional.of(target))
        || !isReadOnlyPrimary(target)) {
      return Action.SELECT_TARGET;
    }
    if (selected.filter(old -> !routes.unreachable().contains(old)).isPresent()) {
      // In a handover between running servers, the old primary rejects writes too. Unlike the new
      // one, it would keep rejecting them on the connections that it accepts meanwhile.
      return isNamedSuccessor(target) ? Action.SELECT_NOTHING : Action.SELECT_TARGET;
    }
    return promotion == Promotion.IN_PROGRESS ? Action.KEEP_SELECTION : Action.SELECT_NOTHING;
  }

  private boolean isReadOnlyPrimary(String node) {
    return memory.source().equals(Optional.of(node))
        && routes.nextPrimary().equals(Optional.of(node))
        && !routes.unreachable().contains(node);
  }

  private boolean isNamedSuccessor(String node) {
    return memory
        .intent()
        .filter(one -> node.equals(one.notes().get(Intent.SUCCESSOR)))
        .isPresent();
  }
}
