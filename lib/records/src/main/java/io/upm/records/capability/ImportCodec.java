package io.upm.records.capability;

import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.ImportCapability.Cutover;
import io.upm.spi.capability.ImportCapability.Findings;
import io.upm.spi.capability.ImportCapability.Match;
import io.upm.spi.capability.ImportStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Knows the names of an import's actions, and the values of their results. */
public final class ImportCodec {
  private static final String BLOCKERS = "blockers";
  private static final String OMISSIONS = "omissions";
  private static final String STATE = "state";
  private static final String UNFENCE = "unfence";
  private static final String CLEANUP = "cleanup";

  /** The steps. {@link #FILE} is an engine's own action, which loads a file. */
  public enum Step {
    CHECK,
    START,
    STATUS,
    COMPARE,
    CUTOVER,
    ABORT,
    FILE;

    public String action() {
      return "import-" + lowerCase(this);
    }
  }

  private ImportCodec() {}

  public static ActionResult encode(Findings findings) {
    return new ActionResult(
        findings.blockers().isEmpty() ? findings.summary() : "The import can't start.",
        Map.of(
            BLOCKERS, String.join("\n", findings.blockers()),
            OMISSIONS, String.join("\n", findings.omissions())));
  }

  public static ActionResult encode(ImportStatus status) {
    return new ActionResult(
        status.message(), Map.of(STATE, lowerCase(status.state()), "lag", status.lag()));
  }

  public static ActionResult encode(Match match) {
    var values = new HashMap<String, String>();
    match.totals().forEach((name, count) -> values.put(name, count.toString()));
    return new ActionResult(match.message(), values);
  }

  public static ActionResult encode(Cutover cutover) {
    var values = new HashMap<>(encode(cutover.match()).values());
    values.putAll(encode(ImportStatus.complete()).values());
    cutover.pause().ifPresent(pause -> values.put("pauseMillis", Long.toString(pause.toMillis())));
    values.put(UNFENCE, cutover.unfence());
    return new ActionResult(cutover.match().message(), values);
  }

  public static Map<String, String> encodeCleanup(String statement) {
    return Map.of(CLEANUP, statement);
  }

  public static Findings decodeFindings(String message, Map<String, String> values) {
    return new Findings(message, lines(values, BLOCKERS), lines(values, OMISSIONS));
  }

  /** Returns empty for a state that only a newer plugin has. */
  public static Optional<ImportStatus.State> decodeState(Map<String, String> values) {
    return Stream.of(ImportStatus.State.values())
        .filter(state -> lowerCase(state).equals(values.get(STATE)))
        .findFirst();
  }

  public static String decodeUnfence(Map<String, String> values) {
    return values.getOrDefault(UNFENCE, "");
  }

  public static String decodeCleanup(Map<String, String> values) {
    return values.getOrDefault(CLEANUP, "");
  }

  private static List<String> lines(Map<String, String> values, String key) {
    return values.getOrDefault(key, "").lines().toList();
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
