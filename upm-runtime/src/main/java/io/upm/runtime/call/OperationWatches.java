package io.upm.runtime.call;

import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.OperationRequest;
import io.upm.runtime.agent.OperationWatch;
import io.upm.runtime.agent.UnitKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The watches of running operations, by operation id. */
final class OperationWatches {
  private final Agents agents;
  private final InstantSource clock;
  private final Map<String, Entry> watches = new ConcurrentHashMap<>();

  private record Entry(OperationWatch watch, Instant since, boolean cancelled) {}

  OperationWatches(Agents agents, InstantSource clock) {
    this.agents = agents;
    this.clock = clock;
  }

  Optional<CallView.WatchSnapshot> snapshot(String operation) {
    return Optional.ofNullable(watches.get(operation))
        .map(one -> new CallView.WatchSnapshot(one.watch().state(), one.since()));
  }

  /** Starts a watch, replacing any previous one of the operation. */
  void start(UnitKey unit, OperationRequest order, Runnable onChange) {
    forget(order.id());
    agents
        .follow(unit, order, onChange)
        .ifPresent(watch -> watches.put(order.id(), new Entry(watch, clock.instant(), false)));
  }

  /** Requests cancellation, once per watch. */
  void cancel(String operation) {
    watches.computeIfPresent(
        operation,
        (id, one) -> {
          if (one.cancelled()) {
            return one;
          }
          one.watch().cancel();
          return new Entry(one.watch(), one.since(), true);
        });
  }

  void forget(String operation) {
    Entry one = watches.remove(operation);
    if (one != null) {
      one.watch().close();
    }
  }
}
