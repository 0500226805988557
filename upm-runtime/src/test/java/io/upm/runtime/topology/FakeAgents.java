package io.upm.runtime.topology;

import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.AgentTarget;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.runtime.agent.DesiredAgent;
import io.upm.runtime.agent.OperationRequest;
import io.upm.runtime.agent.OperationWatch;
import io.upm.runtime.agent.UnitKey;
import io.upm.spi.EnginePlugin;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Agents whose reports the test controls. */
final class FakeAgents implements Agents {
  private final Map<UnitKey, AgentView> views = new ConcurrentHashMap<>();
  private final List<String> kills = new CopyOnWriteArrayList<>();
  private final List<Consumer<UnitKey>> listeners = new CopyOnWriteArrayList<>();

  /** The answer to every control request. */
  volatile Map<String, String> controlReply = Map.of();

  void say(UnitKey unit, Health health) {
    say(unit, health, Optional.empty());
  }

  /** Reports a healthy engine with the given process. */
  void runs(UnitKey unit, AgentView.EngineRun run) {
    say(unit, new Health(true, true, "", "", Map.of(), Map.of()), Optional.of(run));
  }

  private void say(UnitKey unit, Health health, Optional<AgentView.EngineRun> run) {
    var report =
        new AgentView.Report(
            "0.4.0",
            "1.0.0",
            "",
            1,
            AgentView.Process.RUNNING,
            "",
            1,
            health,
            AgentView.Config.applied("", 1),
            AgentView.Accounts.APPLIED,
            Optional.empty(),
            run,
            List.of(),
            Optional.empty(),
            ContainerFindings.NONE,
            AgentProbation.NONE,
            EnginePlugin.SPI_VERSION);
    views.put(unit, new AgentView(true, Instant.now(), "", Optional.of(report)));
    listeners.forEach(listener -> listener.accept(unit));
  }

  /** Returns one line for each kill request. */
  List<String> kills() {
    return kills;
  }

  @Override
  public Map<String, String> control(UnitKey unit, Map<String, String> request) {
    return controlReply;
  }

  @Override
  public void attach(UnitKey unit, AgentTarget target, DesiredAgent desired) {
    throw new AssertionError("not asked here");
  }

  @Override
  public void detach(UnitKey unit) {
    throw new AssertionError("not asked here");
  }

  @Override
  public Optional<AgentView> view(UnitKey unit) {
    return Optional.ofNullable(views.get(unit));
  }

  @Override
  public Optional<OperationWatch> follow(UnitKey unit, OperationRequest order, Runnable onChange) {
    throw new AssertionError("not asked here");
  }

  @Override
  public void kill(UnitKey unit, AgentView.EngineRun run, String reason) {
    kills.add("%s %d %d %s".formatted(unit, run.pid(), run.startedMillis(), reason));
  }

  @Override
  public void onChange(Consumer<UnitKey> listener) {
    listeners.add(listener);
  }

  @Override
  public void close() {}
}
