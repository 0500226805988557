package io.upm.records.capability;

import io.upm.spi.capability.OnlineUpgradeCapability.Findings;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkState;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkStatus;
import io.upm.spi.capability.OnlineUpgradeCapability.StartPosition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The actions of an online upgrade, and the string values of their results. */
public final class OnlineUpgradeCodec {
  private static final String OBSTACLES = "obstacles";
  private static final String PARAMETERS = "parameters";
  private static final String RESTORE_TARGET = "restoreTarget";
  private static final String TOKEN = "token";
  private static final String STATE = "state";
  private static final String LAG_MILLIS = "lagMillis";
  private static final String MESSAGE = "message";

  /** The methods of the capability. */
  public enum Action {
    CHECK,
    PUBLISH,
    FENCE,
    FOLLOW,
    PREPARE,
    HAND_OVER,
    OPEN,
    DETACH,
    CLEAN_UP;

    /** Returns the name in a GrpcCall. */
    public String id() {
      return "online-upgrade-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private OnlineUpgradeCodec() {}

  public static boolean isAction(String name) {
    return Stream.of(Action.values()).anyMatch(action -> action.id().equals(name));
  }

  public static Map<String, String> encode(Findings findings) {
    return Map.of(
        OBSTACLES,
        String.join("\n", findings.obstacles()),
        PARAMETERS,
        findings.parameters().entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .collect(Collectors.joining("\n")));
  }

  public static Findings decodeFindings(Map<String, String> values) {
    return new Findings(
        values.getOrDefault(OBSTACLES, "").lines().toList(),
        values
            .getOrDefault(PARAMETERS, "")
            .lines()
            .map(line -> line.split("=", 2))
            .filter(parts -> parts.length == 2)
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
  }

  public static Map<String, String> encode(StartPosition position) {
    return Map.of(RESTORE_TARGET, position.restoreTarget(), TOKEN, position.token());
  }

  public static StartPosition decodePosition(Map<String, String> values) {
    return new StartPosition(
        values.getOrDefault(RESTORE_TARGET, ""), values.getOrDefault(TOKEN, ""));
  }

  public static Map<String, String> encode(LinkStatus link) {
    var values = new HashMap<>(Map.of(STATE, link.state().name(), MESSAGE, link.message()));
    link.lag().ifPresent(lag -> values.put(LAG_MILLIS, Long.toString(lag.toMillis())));
    return values;
  }

  /** An unknown state counts as stalled, which lets no writes move. */
  public static LinkStatus decodeLink(Map<String, String> values) {
    return new LinkStatus(
        Stream.of(LinkState.values())
            .filter(state -> state.name().equals(values.get(STATE)))
            .findFirst()
            .orElse(LinkState.STALLED),
        Optional.ofNullable(values.get(LAG_MILLIS)).map(Long::valueOf).map(Duration::ofMillis),
        values.getOrDefault(MESSAGE, ""));
  }
}
