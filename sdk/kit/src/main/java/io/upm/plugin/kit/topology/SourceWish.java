package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The preferred source (primary) from the spec, and the outcome of the last switchover to it. Both
 * are persisted in {@link Memory#facts()}.
 *
 * <p>Only a <em>change</em> of the preferred source requests a switchover. A source that a failover
 * chose stays while the preference is unchanged, so there is no automatic failback. The preference
 * is therefore {@linkplain #noting recorded} whenever a source is adopted and whenever a switchover
 * completes.
 */
public record SourceWish(Memory memory) {
  /** The delay before an abandoned switchover is retried. */
  public static final Duration RETRY = Duration.ofMinutes(5);

  private static final String WISH = "wish";
  private static final String ABANDONED = "abandonedSwitchover";
  private static final String ABANDONED_AT = "abandonedAt";
  private static final String ABANDONED_WHY = "abandonedWhy";

  /** Returns the preferred source that was last recorded. */
  public Optional<String> noted() {
    return memory.fact(WISH);
  }

  /** Whether this is the recorded preference, so that it requests no switchover. */
  public boolean isUnchanged(String preferred) {
    return noted().filter(preferred::equals).isPresent();
  }

  /** Whether the source may stay: it is the preferred one, or the preference hasn't changed. */
  public boolean isContent(String preferred, String source) {
    return preferred.equals(source) || isUnchanged(preferred);
  }

  /** Returns the memory with this preference recorded. */
  public Memory noting(String preferred) {
    return memory.with(WISH, preferred);
  }

  /** Returns the memory with this preference recorded and any abandoned attempt removed. */
  public Memory settled(String preferred) {
    return withoutAttempt().with(WISH, preferred);
  }

  /** Whether an abandoned attempt is recorded. */
  public boolean hasAttempt() {
    return memory.fact(ABANDONED).isPresent();
  }

  /** Returns the memory without the abandoned attempt, and without a {@link LongWriteWait}. */
  public Memory withoutAttempt() {
    return memory.without(ABANDONED, ABANDONED_AT, ABANDONED_WHY, LongWriteWait.SINCE);
  }

  /** Abandons a switchover and records the reason. The recorded source doesn't change. */
  public Decision abandon(Intent intent, String reason, Instant now) {
    return new Remember(
        memory
            .withoutIntent()
            .with(
                Map.of(
                    ABANDONED,
                    intent.target(),
                    ABANDONED_AT,
                    now.toString(),
                    ABANDONED_WHY,
                    reason)),
        "the switchover to %s is abandoned: %s".formatted(intent.target(), reason));
  }

  /**
   * Waits until {@link #RETRY} after an abandoned switchover to the same server, because each
   * attempt blocks writes for a while. It also waits for an action on the source. Returns empty if
   * the next attempt may start.
   */
  public Optional<Decision> pause(String preferred, Instant now) {
    if (memory.fact(Memory.SOURCE_BUSY).isPresent()) {
      return memory
          .fact(Memory.SOURCE_BUSY)
          .map(action -> WaitFor.forUser(action + " has ended", "wait, or cancel it"));
    }
    if (memory.fact(ABANDONED).filter(preferred::equals).isEmpty()) {
      return Optional.empty();
    }
    Instant retryAt =
        memory.fact(ABANDONED_AT).map(Instant::parse).orElse(Instant.EPOCH).plus(RETRY);
    return now.isBefore(retryAt)
        ? Optional.of(
            new WaitFor(
                "the switchover to %s can be retried. The last attempt was abandoned: %s"
                    .formatted(preferred, memory.fact(ABANDONED_WHY).orElse("")),
                retryAt,
                "fix the cause, or withdraw the request with a switchover to the current primary"))
        : Optional.empty();
  }

  /**
   * Returns the recorded source, which a UnitSet's topology spec should prefer from now on. Returns
   * empty while the user requests another source.
   */
  public Optional<String> standing(String preferred) {
    return memory.source().filter(_ -> isUnchanged(preferred));
  }

  /**
   * Chooses the unit that a UnitSet's topology spec names as its source. The current choice stays,
   * unless the unit is gone, or is about to be restarted and has a successor. The default is the
   * first unit.
   *
   * @param set a set with at least one unit
   * @param chosen the current source; empty for a new set
   * @param successor returns the successor of the current source, like {@link
   *     io.upm.spi.topology.TopologyManager#successor}
   */
  public static Endpoint preferred(
      SetView set, Optional<String> chosen, Function<String, Optional<String>> successor) {
    return chosen
        .filter(name -> set.restarting().filter(name::equals).isPresent())
        .flatMap(successor)
        .flatMap(name -> unit(set, name))
        .or(() -> chosen.flatMap(name -> unit(set, name)))
        .orElse(set.units().getFirst());
  }

  /**
   * Returns the default successor of the preferred source: the first other active member. The
   * runtime checks that all members are healthy. Returns empty for any other node, which needs no
   * successor.
   *
   * @param servers the servers, with the preferred source first
   */
  public static Optional<String> successor(List<? extends Participant> servers, String node) {
    return servers.getFirst().name().equals(node)
        ? servers.stream().skip(1).filter(Participant::belongs).map(Participant::name).findFirst()
        : Optional.empty();
  }

  private static Optional<Endpoint> unit(SetView set, String name) {
    return set.units().stream().filter(unit -> unit.name().equals(name)).findFirst();
  }
}
