package io.upm.plugin.mysql.event;

import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps scheduled events running on the source or primary.
 *
 * <ol>
 *   <li>While it is healthy, the names of its disabled events are persisted, because replicas can't
 *       distinguish them from the others.
 *   <li>After another server has taken over and is writable, its agent enables the other events
 *       ({@link EnableEvents}).
 *   <li>Then the new source's disabled events are persisted.
 * </ol>
 *
 * <p>If no source's events were ever recorded, the events stay as they are. Nothing waits for this:
 * it is tried a few times, and the rest is left to the user.
 *
 * @param memory the topology's persisted state
 * @param at the time of the observation
 * @param source the name of the writable server
 * @param reported what its agent reports
 */
public record EventFailover(Memory memory, Instant at, String source, ReportedEvents reported) {
  /** The key for the server whose events were last recorded, with its disabled events. */
  static final String KNOWN = "events";

  /** The key for the attempts to enable events: the server, their number, and the last time. */
  static final String TRIED = "eventsTried";

  /**
   * Long enough for one observation of slow servers. Once started, the action continues by itself.
   */
  private static final Duration ATTEMPT_DURATION = Duration.ofSeconds(15);

  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
  private static final int MAX_ATTEMPTS = 4;

  /** What the user can do after all attempts have failed. */
  public static final String UNBLOCK =
      ("see the GrpcCalls of the action %s; to enable an event manually, run ALTER"
              + " EVENT … ENABLE")
          .formatted(EnableEvents.NAME);

  /**
   * A server whose disabled events are recorded.
   *
   * @param uuid its {@code server_uuid}
   * @param name its name
   * @param disabled the events, encoded by {@link EventNames}
   */
  private record RecordedSource(String uuid, String name, String disabled) {
    static Optional<RecordedSource> in(Memory memory) {
      return Optional.ofNullable(memory.facts().get(KNOWN))
          .map(text -> text.split(" ", 3))
          .filter(parts -> parts.length == 3)
          .map(parts -> new RecordedSource(parts[0], parts[1], parts[2]));
    }

    @Override
    public String toString() {
      return String.join(" ", uuid, name, disabled);
    }
  }

  /** The attempts on one server. */
  private record Attempts(int count, Instant last) {
    static Attempts on(String server, Memory memory) {
      String[] parts = memory.facts().getOrDefault(TRIED, "").split(" ", -1);
      try {
        return parts.length == 3 && parts[0].equals(server)
            ? new Attempts(Integer.parseInt(parts[1]), Instant.parse(parts[2]))
            : new Attempts(0, Instant.EPOCH);
      } catch (NumberFormatException | DateTimeException e) {
        return new Attempts(0, Instant.EPOCH);
      }
    }

    boolean isInProgress(Instant at) {
      return at.isBefore(last.plus(ATTEMPT_DURATION));
    }
  }

  /**
   * Returns the events that users have disabled on a source; empty while replication has disabled
   * others too.
   */
  public static Optional<String> disabledByUsers(Health health) {
    return ReportedEvents.fromHealth(health)
        .filter(events -> !events.disabledByReplication())
        .map(ReportedEvents::disabled);
  }

  /** Returns the facts with which a set takes over the events of a source in another cluster. */
  public static Map<String, String> factsOf(String uuid, String name, String disabled) {
    return Map.of(KNOWN, new RecordedSource(uuid, name, disabled).toString());
  }

  /** Returns what to persist or call next. */
  public Optional<Decision> next() {
    Optional<RecordedSource> oldSource = oldSource();
    return oldSource.isPresent() ? enable(oldSource.get()) : recordDisabledEvents();
  }

  /** Returns the awaited state once all attempts have failed, and otherwise empty. */
  public Optional<String> problem() {
    Attempts attempts = Attempts.on(reported.server(), memory);
    return oldSource()
        .filter(known -> attempts.count() >= MAX_ATTEMPTS && !attempts.isInProgress(at))
        .map(known -> "the events of %s run on %s".formatted(known.name(), source));
  }

  /**
   * Returns the server whose events should run here. It may be this server itself after attempts on
   * another one, because replication disables here what that one enabled.
   */
  private Optional<RecordedSource> oldSource() {
    return reported.disabledByReplication()
        ? RecordedSource.in(memory)
            .filter(known ->
                !known.uuid().equals(reported.server()) || memory.facts().containsKey(TRIED))
        : Optional.empty();
  }

  private Optional<Decision> enable(RecordedSource oldSource) {
    Attempts attempts = Attempts.on(reported.server(), memory);
    if (attempts.isInProgress(at)) {
      return Optional.of(
          new Call(
              source,
              EnableEvents.NAME,
              Map.of(
                  "disabled", oldSource.disabled(),
                  "former", oldSource.name(),
                  "formerUuid", oldSource.uuid()),
              "events-" + attempts.count(),
              "%s took over from %s, whose events are disabled on its replicas"
                  .formatted(source, oldSource.name())));
    }
    if (attempts.count() >= MAX_ATTEMPTS || at.isBefore(attempts.last().plus(RETRY_DELAY))) {
      return Optional.empty();
    }
    return persist(
        Map.of(TRIED, "%s %d %s".formatted(reported.server(), attempts.count() + 1, at)),
        "the events of %s will be enabled on %s".formatted(oldSource.name(), source));
  }

  private Optional<Decision> recordDisabledEvents() {
    return persist(
        Map.of(
            KNOWN, new RecordedSource(reported.server(), source, reported.disabled()).toString()),
        reported.disabled().isEmpty()
            ? "no event of %s is disabled".formatted(source)
            : "some events of %s are disabled".formatted(source));
  }

  /** Replaces the recorded attempts along with the entries. */
  private Optional<Decision> persist(Map<String, String> entries, String reason) {
    var facts = new HashMap<>(memory.facts());
    facts.remove(TRIED);
    facts.putAll(entries);
    return facts.equals(memory.facts())
        ? Optional.empty()
        : Optional.of(
            new Remember(
                new Memory(memory.epoch(), memory.source(), memory.intent(), facts), reason));
  }
}
