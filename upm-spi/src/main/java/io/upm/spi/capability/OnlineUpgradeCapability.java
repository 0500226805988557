package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An upgrade beside the running version, with a way back. It is experimental.
 *
 * <p>The host restores a copy of the set, and upgrades that. From then on, one of the two sets is
 * the <em>writer</em>, and the other is <em>fenced</em> and follows it. To finish, the host
 * upgrades the original set while it is fenced, moves the writes back, and deletes the copy.
 *
 * <p>Each method runs on a primary, and can be repeated after any interruption. A fence must
 * survive a restart and a failover. A server must refuse a step whose {@link UpgradeStep#epoch} is
 * lower than that of its last {@link #fence}, {@link #handOver} or {@link #open}. So a delayed call
 * never creates a second writer.
 *
 * <p>An exception of kind USER is a refusal, which the host reports. It repeats the other failures.
 */
public non-sealed interface OnlineUpgradeCapability extends Capability {

  /**
   * The result of a check. Each text is one line of complete sentences.
   *
   * @param obstacles what replication would lose or break
   * @param parameters the values that {@code spec.parameters} needs first, which the server lacks
   */
  record Findings(List<String> obstacles, Map<String, String> parameters) {
    public Findings {
      obstacles = List.copyOf(obstacles);
      parameters = Map.copyOf(parameters);
    }
  }

  /**
   * The point in the writer's log from which its changes are kept for the copy.
   *
   * @param restoreTarget the parameter {@code until} of the restore that ends there
   * @param token what the copy gets as {@link UpgradeStep#position}
   */
  record StartPosition(String restoreTarget, String token) {}

  /** How the fenced set follows the writer. */
  enum LinkState {
    /** It has all data up to its lag. */
    FOLLOWING,
    /** It follows, but the writer has something that isn't replicated, so the writes can't move. */
    BLOCKED,
    /** It may have missed changes, so it copies all data again. */
    COPYING,
    /** It can't apply the next change. */
    STALLED,
    /** The writer is fenced too, because a failover has lost its opening. */
    WRITER_FENCED
  }

  /**
   * The state of the replication.
   *
   * @param lag empty if it is too large to measure, or unknown
   * @param message complete sentences; may be empty
   */
  record LinkStatus(LinkState state, Optional<Duration> lag, String message) {}

  /** Runs on the original set, and changes nothing. */
  Findings check(UpgradeStep step, ActionContext context);

  /**
   * Runs on the original set. It refuses what can't be replicated, and keeps all further changes.
   */
  StartPosition publish(UpgradeStep step, ActionContext context);

  /** Fences the upgraded copy, which has the peer's data up to {@link UpgradeStep#position}. */
  void fence(UpgradeStep step, ActionContext context);

  /** Runs periodically on the fenced set. It starts or repairs the replication from the peer. */
  LinkStatus follow(UpgradeStep step, ActionContext context);

  /** Runs on the fenced set, and does all that can be done before the writes pause. */
  void prepareHandOver(UpgradeStep step, ActionContext context);

  /**
   * Runs on the fenced set. It fences the peer, applies its last changes, and lets it follow from
   * there. It gives up after a few seconds. The host then opens this set, or after a failure the
   * peer.
   */
  void handOver(UpgradeStep step, ActionContext context);

  /** Removes the fence. */
  void open(UpgradeStep step, ActionContext context);

  /**
   * Stops following, so that the fenced set can be upgraded. {@link #follow} resumes afterwards.
   */
  void detach(UpgradeStep step, ActionContext context);

  /** Runs on each unit of the remaining set, and removes all that the other steps have created. */
  void cleanUp(UpgradeStep step, ActionContext context);

  @Override
  default Kind kind() {
    return Kind.ONLINE_UPGRADE;
  }
}
