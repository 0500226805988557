package io.upm.testkit.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Takes the {@link Bystander}s through the steps of a walk.
 *
 * <p>During a step, a stopped consumer runs again only if status names it. So an operation that
 * waits for it silently misses its deadline.
 */
final class WalkBystanders implements AutoCloseable {
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(10);

  private final ScenarioRun run;
  private final ScenarioSet set;
  private final Consumer<String> print;
  private final List<Bystander> all = new ArrayList<>();
  private final List<Bystander> possiblyStopped = new ArrayList<>();
  private Bystander.Step step = new Bystander.Step(Set.of());
  private Set<String> earlierRecords = Set.of();
  private Instant nextStatus = Instant.MIN;

  WalkBystanders(ScenarioRun run, ScenarioSet set, Consumer<String> print) {
    this.run = run;
    this.set = set;
    this.print = print;
  }

  void start(List<Bystander.Starter> starters) throws Exception {
    for (Bystander.Starter starter : starters) {
      all.add(starter.start(set));
    }
    verify();
  }

  void beforeStep(WalkStep next) throws Exception {
    if (all.isEmpty()) {
      return;
    }
    step = next.forBystanders();
    earlierRecords = failoverRecords().keySet();
    for (Bystander bystander : all) {
      bystander.beforeStep(step);
    }
    if (step.has(Bystander.Trait.STOPPED_CONSUMERS)) {
      print.accept("stops the consumers.");
      possiblyStopped.addAll(all);
    }
  }

  void resumeThoseNamedInStatus() {
    if (possiblyStopped.isEmpty() || Instant.now().isBefore(nextStatus)) {
      return;
    }
    String status =
        run.engine
            .operate(set, "status", set.name(), "-o", "wide")
            .output()
            .replaceAll("\\s+", " ");
    nextStatus = Instant.now().plus(STATUS_INTERVAL);
    for (Bystander bystander : List.copyOf(possiblyStopped)) {
      if (bystander.isNamedAsObstacle(status)) {
        print.accept("resumes %s, which status names as an obstacle.".formatted(nameOf(bystander)));
        bystander.resume();
        possiblyStopped.remove(bystander);
      }
    }
  }

  void resumeAll() {
    possiblyStopped.forEach(Bystander::resume);
    possiblyStopped.clear();
  }

  void verify() {
    Set<Long> acknowledged = Set.copyOf(set.acknowledged);
    for (Bystander bystander : all) {
      Eventually.passes(
          nameOf(bystander) + " works and is unharmed",
          () -> {
            Map<String, JsonNode> records = failoverRecords();
            records.keySet().removeAll(earlierRecords);
            bystander.verify(
                new Bystander.Outcome(step, acknowledged, records.values().toString()));
          });
      print.accept("bystander: " + bystander.summary());
    }
  }

  private Map<String, JsonNode> failoverRecords() {
    var records = new HashMap<String, JsonNode>();
    for (JsonNode record : run.namespace.list("FailoverRecord", Map.of())) {
      records.put(record.at("/metadata/uid").asText(), record);
    }
    return records;
  }

  private static String nameOf(Bystander bystander) {
    return bystander.getClass().getSimpleName();
  }

  @Override
  public void close() {
    all.forEach(Bystander::close);
  }
}
