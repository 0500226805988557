package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.runtime.agent.AgentView;
import java.time.Duration;
import java.util.Optional;

/** The state of the connection to a Unit's agent. */
enum AgentState {
  /** The agent is connected and sends reports. */
  REPORTING,
  /**
   * The runtime has just attached and has no report yet. The previous status still holds, so a
   * restart of the runtime changes no status.
   */
  CONNECTING,
  /** The agent doesn't answer. */
  UNREACHABLE,
  /** There is no Pod with an IP address. */
  ABSENT;

  /** How long the runtime waits for an agent's first report. */
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

  static AgentState of(UnitView view) {
    if (view.children().pod().filter(AgentState::hasAddress).isEmpty()) {
      return ABSENT;
    }
    if (view.agent().isEmpty()) {
      return CONNECTING;
    }
    AgentView agent = view.agent().get();
    if (agent.connected()) {
      return REPORTING;
    }
    boolean neverReported = agent.report().isEmpty();
    return neverReported && view.now().isBefore(agent.since().plus(CONNECT_TIMEOUT))
        ? CONNECTING
        : UNREACHABLE;
  }

  /** Returns the time until a connecting agent counts as unreachable. */
  static Optional<Duration> remainingConnectTime(UnitView view) {
    if (of(view) != CONNECTING) {
      return Optional.empty();
    }
    return Optional.of(
        view.agent()
            .map(agent -> Duration.between(view.now(), agent.since().plus(CONNECT_TIMEOUT)))
            .filter(Duration::isPositive)
            .orElse(CONNECT_TIMEOUT));
  }

  private static boolean hasAddress(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getPodIP() != null
        && !pod.getStatus().getPodIP().isEmpty();
  }
}
