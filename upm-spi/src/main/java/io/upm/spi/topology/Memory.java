package io.upm.spi.topology;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The persisted state of a topology object, which is kept in its status between observations.
 *
 * @param epoch only increases; each promotion happens at a new epoch
 * @param source the node that was last observed as the primary; empty before there was one
 * @param intent the operation in progress
 * @param facts any other state that {@code decide} has asked to persist
 */
public record Memory(
    long epoch, Optional<String> source, Optional<Intent> intent, Map<String, String> facts) {
  public static final Memory EMPTY = new Memory(0, Optional.empty(), Optional.empty(), Map.of());

  /**
   * The key of a fact that names the action which runs on the source. The runtime adds it, without
   * persisting it, when it has refused a switchover for that reason and asks for another decision.
   */
  public static final String SOURCE_BUSY = "upm.sourceBusy";

  public Memory {
    Objects.requireNonNull(source, "source");
    Objects.requireNonNull(intent, "intent");
    facts = Map.copyOf(facts);
  }

  public Memory withIntent(Intent value) {
    return new Memory(Math.max(epoch, value.epoch()), source, Optional.of(value), facts);
  }

  public Memory withoutIntent() {
    return new Memory(epoch, source, Optional.empty(), facts);
  }

  public Memory withSource(String name) {
    return new Memory(epoch, Optional.of(name), intent, facts);
  }

  /** Returns a copy at that epoch, unless its own epoch is later. */
  public Memory withEpoch(long value) {
    return new Memory(Math.max(epoch, value), source, intent, facts);
  }

  /** Returns one of the facts, or empty if it isn't set. */
  public Optional<String> fact(String name) {
    return Optional.ofNullable(facts.get(name));
  }

  /** Returns a copy with one fact added or replaced. */
  public Memory with(String name, String value) {
    return with(Map.of(name, value));
  }

  /** Returns a copy with these facts added or replaced. */
  public Memory with(Map<String, String> more) {
    var all = new HashMap<>(facts);
    all.putAll(more);
    return withFacts(all);
  }

  /** Returns a copy without these facts. Missing ones are ignored. */
  public Memory without(String... names) {
    var rest = new HashMap<>(facts);
    Arrays.stream(names).forEach(rest::remove);
    return withFacts(rest);
  }

  /** Returns a copy with exactly these facts. */
  public Memory withFacts(Map<String, String> all) {
    return new Memory(epoch, source, intent, all);
  }
}
