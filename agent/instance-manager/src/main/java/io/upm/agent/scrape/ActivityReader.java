package io.upm.agent.scrape;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.protocol.v1.ActivitySubject;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Reads the engine's activity through its plugin. Users who ask at the same time share one query.
 */
public final class ActivityReader {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(5);

  private final Supplier<Optional<EngineTarget>> running;
  private final Map<ActivitySubject, SharedCall<Map<String, ?>>> calls = new ConcurrentHashMap<>();

  public ActivityReader(Supplier<Optional<EngineTarget>> running) {
    this.running = running;
  }

  /** Returns a JSON object with {@code tables}, {@code parameters} or {@code problem}. */
  public String read(ActivitySubject subject) {
    Map<String, ?> answer;
    try {
      answer =
          calls
              .computeIfAbsent(
                  subject,
                  _ ->
                      new SharedCall<>(
                          "activity", () -> query(subject), PLUGIN_TIMEOUT.plusSeconds(1)))
              .get();
    } catch (ExecutionException | TimeoutException e) {
      answer = problem(String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      answer = problem("the agent is stopping");
    }
    return JSON.valueToTree(answer).toString();
  }

  private Map<String, ?> query(ActivitySubject subject) {
    Optional<EngineTarget> target = running.get();
    if (target.isEmpty()) {
      return problem("the engine isn't running");
    }
    Instance instance = target.get().instance();
    return target
        .get()
        .plugin()
        .lifecycle()
        .call("activity", lifecycle -> query(lifecycle.activity(), instance, subject));
  }

  private static Map<String, ?> query(
      Optional<EngineActivity> activity, Instance instance, ActivitySubject subject) {
    if (activity.isEmpty()) {
      return problem("the engine's plugin doesn't report it");
    }
    if (subject == ActivitySubject.ACTIVITY_PARAMETERS) {
      return Map.of("parameters", Map.copyOf(activity.get().parameters(instance, PLUGIN_TIMEOUT)));
    }
    var literals =
        subject == ActivitySubject.ACTIVITY_WITH_LITERALS
            ? EngineActivity.Literals.SHOWN
            : EngineActivity.Literals.HIDDEN;
    return Map.of("tables", List.copyOf(activity.get().tables(instance, literals, PLUGIN_TIMEOUT)));
  }

  private static Map<String, ?> problem(String message) {
    return Map.of("problem", message);
  }
}
