package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A snapshot of a cluster: one observation of the spec's servers, plus the persisted state. It is
 * the only input of a decision or a report, and is immutable. A plugin extends it with its spec and
 * its own queries:
 *
 * <pre>{@code
 * final class RingSituation extends Survey<ListedServer, State, RingSituation.Reachable> {
 *   record Reachable(ListedServer member, State state)
 *       implements Respondent<ListedServer, State> {}
 *
 *   RingSituation(RingSpec spec, RingObservation observed, Memory memory) {
 *     super(spec.member(), observed.servers(), observed.at(), memory, Reachable::new);
 *   }
 * }
 * }</pre>
 *
 * <p>An unreachable server is unknown, not down: it may still be serving clients. All lists are in
 * the order of the spec.
 *
 * @param <M> a server as the spec lists it
 * @param <S> the state read from a server
 * @param <K> a reachable server
 */
public abstract class Survey<M extends Participant, S, K extends Respondent<M, S>> {
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

  private final List<M> members;
  private final Map<String, Reading<S>> readings;
  private final Instant at;
  private final Memory memory;
  private final List<K> known;

  /**
   * @param readings the readings by name; a server without one is unknown
   * @param at when the servers were read
   * @param respondent combines a member with its state
   */
  protected Survey(
      List<M> members,
      Map<String, Reading<S>> readings,
      Instant at,
      Memory memory,
      BiFunction<M, S, K> respondent) {
    this.members = List.copyOf(members);
    this.readings = Map.copyOf(readings);
    this.at = at;
    this.memory = memory;
    var reachable = new ArrayList<K>();
    for (M member : members) {
      reading(member.name())
          .value()
          .ifPresent(state -> reachable.add(respondent.apply(member, state)));
    }
    this.known = List.copyOf(reachable);
  }

  /** Returns the time of the observation, which is the only clock that a decision may use. */
  public final Instant at() {
    return at;
  }

  public final Memory memory() {
    return memory;
  }

  /** Returns all servers of the spec. */
  public final List<M> members() {
    return members;
  }

  /** Returns the server with this name, if the spec lists it. */
  public final Optional<M> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** Returns a server's state, or the reason why it is unknown. */
  public final Reading<S> reading(String name) {
    Reading<S> reading = readings.get(name);
    return reading == null ? Reading.unknown(at, "it was not checked") : reading;
  }

  /** Returns the reachable servers, including those that are isolated or leaving. */
  public final List<K> known() {
    return known;
  }

  /** Returns the server with this name, if it is listed and reachable. */
  public final Optional<K> known(String name) {
    return first(one -> one.name().equals(name));
  }

  /** Returns the reachable servers that match a condition. */
  public final List<K> where(Predicate<K> condition) {
    return known.stream().filter(condition).toList();
  }

  /** Returns the first reachable server that matches a condition. */
  public final Optional<K> first(Predicate<K> condition) {
    for (K one : known) {
      if (condition.test(one)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  /** Whether any reachable server matches a condition. */
  public final boolean any(Predicate<K> condition) {
    return first(condition).isPresent();
  }

  /** Returns all reachable servers except one. */
  public final List<K> others(K excluded) {
    return where(one -> !one.name().equals(excluded.name()));
  }

  /** Returns the names of the unreachable {@linkplain Participant#belongs active members}. */
  public final List<String> unknown() {
    return members.stream()
        .filter(Participant::belongs)
        .map(Participant::name)
        .filter(name -> !reading(name).known())
        .toList();
  }

  /** Returns the recorded source if it is listed and unreachable. It may still accept writes. */
  public final Optional<String> unknownSource() {
    return memory.source().filter(name -> member(name).isPresent() && known(name).isEmpty());
  }

  /**
   * Returns an intent that starts now, at the next epoch.
   *
   * @param timeout the time after which it is abandoned
   */
  public final Intent intent(
      String kind, String target, Duration timeout, Map<String, String> notes) {
    return new Intent(kind, target, memory.epoch() + 1, at, at.plus(timeout), notes);
  }

  /**
   * Waits without a deadline.
   *
   * @param predicate the awaited state, printed after "waiting until"
   * @param unblock what the user can do
   */
  public final Decision waitFor(String predicate, String unblock) {
    return WaitFor.forUser(predicate, unblock);
  }

  /** Waits for something that the servers resolve by themselves, and checks again in a second. */
  public final Decision waitShortly(String predicate) {
    return new WaitFor(predicate, at.plus(RECHECK_INTERVAL), "no action is needed");
  }

  /**
   * Waits while two names refer to the same server. Call it before any other rule, because such a
   * server would count twice or be told to replicate from itself.
   *
   * @param evidence the evidence, such as {@code they have the same id}
   * @param unblock what the user can do
   */
  public final Optional<Decision> twins(
      ServerIdentity<S> identity, String evidence, String unblock) {
    Map<String, String> names = new HashMap<>();
    for (K server : known) {
      String twin = names.put(identity.of().apply(server.state()), server.name());
      if (twin != null) {
        return Optional.of(
            waitFor(
                "%s and %s are different servers; %s".formatted(twin, server.name(), evidence),
                unblock));
      }
    }
    return Optional.empty();
  }

  /** Waits for the first {@linkplain #unknown unreachable} member, if there is one. */
  public final Optional<Decision> awaitUnknown() {
    return unknown().stream()
        .findFirst()
        .map(name ->
            waitFor(
                "%s is reachable".formatted(name),
                "no action is needed while UPM restarts it or replaces its volumes. Otherwise start it,"
                    + " or remove it from its UnitSet or topology if you no longer need it"));
  }

  /**
   * Waits for all {@linkplain #unknown unreachable} members before the first setup, because one of
   * them may have the data.
   */
  public final Decision awaitFirstSight(String unblock) {
    return waitFor(
        "every server has been reached once (not yet: %s)".formatted(String.join(", ", unknown())),
        unblock);
  }

  /**
   * Waits until the recorded source is listed in the spec again, because it may still accept
   * writes.
   */
  public final Decision awaitListed(String source) {
    return waitFor(
        "the source %s is listed in the spec".formatted(source),
        "add it to the spec again. UPM can't choose another source while this one"
            + " may still accept writes");
  }

  /**
   * Waits for an intent that another version of the plugin started.
   *
   * @param intent the name of the operation for users
   */
  public final Decision awaitForeign(String intent) {
    return waitFor(
        "%s ends. This version of the plugin does not know that operation".formatted(intent),
        "use the version of the plugin that started it");
  }

  /**
   * Returns one report for each server. An unreachable server has no role and no route, and is
   * ready only if it is not an active member.
   */
  public final List<NodeReport> reports(Function<K, NodeReport> reachable) {
    return reports(reachable, reason -> "its state is unknown: " + reason);
  }

  /**
   * Like {@link #reports(Function)}, with a custom message for unreachable servers.
   *
   * @param problem builds that message from the reason why the server is unknown
   */
  public final List<NodeReport> reports(
      Function<K, NodeReport> reachable, UnaryOperator<String> problem) {
    return members.stream()
        .map(member ->
            known(member.name())
                .map(reachable)
                .orElseGet(() ->
                    NodeReports.absent(
                        member.name(),
                        !member.belongs(),
                        problem.apply(reading(member.name()).why()))))
        .toList();
  }
}
