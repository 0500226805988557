package io.upm.runtime.testing;

import io.upm.host.document.InstanceDocuments;
import io.upm.records.standby.PasswordQuery;
import io.upm.records.standby.PasswordQueryCodec;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Simulated agents that apply their desired state immediately and report healthy, unless their
 * volume is empty and awaits a restore.
 */
public final class SimulatedAgents implements Agents {
  /**
   * The units whose volumes hold data. It is static because volumes outlive agents and runtimes.
   */
  private static final Set<UnitKey> FILLED = ConcurrentHashMap.newKeySet();

  private final Map<UnitKey, AgentView> views = new ConcurrentHashMap<>();
  private final Map<UnitKey, DesiredAgent> desired = new ConcurrentHashMap<>();
  private final Map<UnitKey, String> digests = new ConcurrentHashMap<>();
  private final Map<String, SimulatedOperation> operations = new ConcurrentHashMap<>();
  private final Set<UnitKey> unmasked = ConcurrentHashMap.newKeySet();
  private final List<Consumer<UnitKey>> listeners = new CopyOnWriteArrayList<>();
  private volatile Optional<Function<PasswordQuery, PasswordQuery.Answer>> passwords =
      Optional.empty();

  /** Makes the agents that are attached afterwards answer queries about passwords. */
  public void answerPasswordQueries(Function<PasswordQuery, PasswordQuery.Answer> answers) {
    passwords = Optional.of(answers);
  }

  @Override
  public Map<String, String> control(UnitKey unit, Map<String, String> request) {
    return passwords
        .flatMap(answers -> PasswordQueryCodec.decode(request).map(answers))
        .map(PasswordQueryCodec::encodeAnswer)
        .orElseGet(() -> Agents.super.control(unit, request));
  }

  @Override
  public void attach(UnitKey unit, AgentTarget target, DesiredAgent wanted) {
    DesiredAgent last = desired.put(unit, wanted);
    boolean pluginChanged =
        wanted
            .plugin()
            .filter(_ -> wanted.replacesPlugin() || !digests.containsKey(unit))
            .map(zip -> zip.key().digest())
            .filter(digest -> !digest.equals(digests.put(unit, digest)))
            .isPresent();
    if (last != null && last.revision() == wanted.revision() && !pluginChanged) {
      return;
    }
    report(unit, wanted);
  }

  private void report(UnitKey unit, DesiredAgent wanted) {
    boolean runs =
        view(unit)
            .flatMap(AgentView::report)
            .filter(last -> last.process() == AgentView.Process.RUNNING)
            .isPresent();
    boolean empty =
        !runs
            && InstanceDocuments.read(wanted.document()).awaitsRestore()
            && !FILLED.contains(unit);
    if (!empty) {
      FILLED.add(unit);
    }
    AgentView.Report report =
        report(
            unit,
            digests.getOrDefault(unit, ""),
            wanted,
            empty ? AgentView.Process.AWAITING_RESTORE : AgentView.Process.RUNNING,
            !empty);
    views.put(unit, new AgentView(true, Instant.now(), "", Optional.of(report)));
    listeners.forEach(listener -> listener.accept(unit));
  }

  /** The unit's volume holds data from now on. */
  public void fill(UnitKey unit) {
    FILLED.add(unit);
    desired(unit).ifPresent(wanted -> report(unit, wanted));
  }

  /** The unit's engine writes directly to the Pod's log, until its Pod is replaced. */
  public void reportUnmaskedOutput(UnitKey unit) {
    unmasked.add(unit);
    desired(unit).ifPresent(wanted -> report(unit, wanted));
  }

  /** Breaks the connection to the unit's agent, and then restores it. */
  public void interrupt(UnitKey unit, Runnable whileDisconnected) {
    views.computeIfPresent(
        unit, (_, view) -> new AgentView(false, Instant.now(), "connection reset", view.report()));
    listeners.forEach(listener -> listener.accept(unit));
    whileDisconnected.run();
    desired(unit).ifPresent(wanted -> report(unit, wanted));
  }

  /** The unit's next Pod finds its volume empty. */
  public void empty(UnitKey unit) {
    FILLED.remove(unit);
  }

  @Override
  public void detach(UnitKey unit) {
    desired.remove(unit);
    views.remove(unit);
    unmasked.remove(unit);
  }

  @Override
  public Optional<AgentView> view(UnitKey unit) {
    return Optional.ofNullable(views.get(unit));
  }

  /**
   * Tests control the operations. One that has supposedly started but isn't recorded here is
   * unknown.
   */
  @Override
  public Optional<OperationWatch> follow(UnitKey unit, OperationRequest order, Runnable onChange) {
    return view(unit)
        .map(agent ->
            order.begun() && !operations.containsKey(order.id())
                ? SimulatedOperation.unknown(onChange)
                : operations
                    .computeIfAbsent(order.id(), id -> new SimulatedOperation(order))
                    .follow(onChange));
  }

  /** Returns the operation with this id, once it has started. */
  public Optional<SimulatedOperation> operation(String id) {
    return Optional.ofNullable(operations.get(id));
  }

  @Override
  public void kill(UnitKey unit, AgentView.EngineRun run, String reason) {
    throw new AssertionError("not asked here");
  }

  @Override
  public void onChange(Consumer<UnitKey> listener) {
    listeners.add(listener);
  }

  @Override
  public void close() {
    listeners.clear();
    desired.clear();
    views.clear();
  }

  public Set<UnitKey> attached() {
    return Set.copyOf(desired.keySet());
  }

  /** Returns the agent's current desired state. */
  public Optional<DesiredAgent> desired(UnitKey unit) {
    return Optional.ofNullable(desired.get(unit));
  }

  /** Counts the agents by desired plugin version. */
  public Map<String, Long> plugins() {
    return desired.values().stream()
        .flatMap(wanted -> wanted.plugin().stream())
        .collect(Collectors.groupingBy(zip -> zip.key().version(), Collectors.counting()));
  }

  private AgentView.Report report(
      UnitKey unit, String digest, DesiredAgent wanted, AgentView.Process process, boolean serves) {
    var health = new Health(serves, serves, "source", "", Map.of(), Map.of());
    return new AgentView.Report(
        "0.4.0",
        "acme@1.0.0",
        digest,
        wanted.revision(),
        process,
        "",
        1,
        passwords.isPresent() ? PasswordQueryCodec.announceIn(health) : health,
        AgentView.Config.applied("cd".repeat(32), wanted.revision()),
        AgentView.Accounts.APPLIED,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        new ContainerFindings(
            List.of(), Optional.empty(), Map.of(), unmasked.contains(unit), Optional.empty()),
        AgentProbation.NONE,
        EnginePlugin.SPI_VERSION);
  }
}
