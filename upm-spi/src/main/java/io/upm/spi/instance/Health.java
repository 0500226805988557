package io.upm.spi.instance;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * What a probe found.
 *
 * @param alive whether the engine answers
 * @param ready whether it serves clients
 * @param role as the engine itself sees it, such as {@code source}; empty when it has none
 * @param reason why it is not ready; of one that is, what it answers instead of letting UPM look
 *     into it; else empty
 * @param facts short, stable values such as {@code readOnly=true}; a change of one is pushed to the
 *     runtime at once
 * @param gauges values that always move, such as {@code lagSeconds} or {@code gtidExecuted}; travel
 *     with the next report, which comes when a fact changes and else every 15 seconds: what a
 *     topology decides by is a fact
 */
public record Health(
    boolean alive,
    boolean ready,
    String role,
    String reason,
    Map<String, String> facts,
    Map<String, String> gauges) {
  /**
   * Fact with the version, as {@code spec.version} has it, that the data of an instance which takes
   * writes were made ready for, usually by an action. The host then lets its set go there in spite
   * of {@link io.upm.spi.EnginePlugin#versionObstacle}, and not unit by unit: first all others,
   * which need not serve afterwards, and then this one, without a switchover.
   */
  public static final String PREPARED_FOR = "preparedFor";

  /**
   * Beginning of the names of facts that say what will harm the engine and what to do about it, in
   * one sentence without figures that move. Users see them as the Unit's condition {@code Healthy}.
   */
  public static final String ADVICE = "advice.";

  /**
   * Fact with the name of a volume that has become read-only, as after its storage was away. The
   * host makes the Pod anew, which has it mounted again.
   */
  public static final String READ_ONLY_VOLUME = "readOnlyVolume";

  /** In {@linkplain #ADVICE advice}, the host replaces this with the name of the Pod's node. */
  public static final String NODE_NAME = "{node}";

  public Health {
    Objects.requireNonNull(role, "role");
    Objects.requireNonNull(reason, "reason");
    facts = Map.copyOf(facts);
    gauges = Map.copyOf(gauges);
  }

  /** The same with one more fact. */
  public Health withFact(String name, String value) {
    var all = new HashMap<>(facts);
    all.put(name, value);
    return new Health(alive, ready, role, reason, all, gauges);
  }

  /** The engine does not answer. */
  public static Health down(String reason) {
    return new Health(false, false, "", reason, Map.of(), Map.of());
  }

  /** The engine answers but does not serve. */
  public static Health notReady(String reason) {
    return new Health(true, false, "", reason, Map.of(), Map.of());
  }
}
