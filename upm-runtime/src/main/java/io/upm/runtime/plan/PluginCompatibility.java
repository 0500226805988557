package io.upm.runtime.plan;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.host.archive.PluginArchive;
import io.upm.host.codec.Conversion;
import io.upm.host.plugin.PluginFault;
import io.upm.operations.Fields;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.runtime.topology.catalog.TopologyKind;
import io.upm.runtime.unitset.DecideUnitSet;
import io.upm.runtime.unitset.SetDecision;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Finds the UnitSets that another build of their plugin would refuse, or would cut off from their
 * clients.
 */
public final class PluginCompatibility {
  private static final int CONCURRENT_SETS = 4;

  private final KubernetesClient client;
  private final PluginDirectory active;
  private final Path work;

  /**
   * @param work where builds are unpacked; used only by this object
   */
  public PluginCompatibility(KubernetesClient client, PluginDirectory active, Path work) {
    this.client = client;
    this.active = active;
    this.work = work;
  }

  /** Returns the name and the problem of each such object. */
  public synchronized List<String> findInvalidated(
      PluginArchive build, Map<String, String> images, List<SetRef> sets) {
    if (sets.isEmpty()) {
      return List.of();
    }
    try (PluginDirectory planned = active.isolated(build, images, work)) {
      var topologies = new TopologyCatalog(planned, InstantSource.system());
      // A plugin that hangs would do so for each set.
      var hasFailed = new AtomicBoolean();
      return sets.stream()
          .gather(
              Gatherers.mapConcurrent(
                  CONCURRENT_SETS,
                  ref ->
                      (hasFailed.get()
                              ? Optional.<String>empty()
                              : findNewProblem(ref, planned, topologies, hasFailed))
                          .map(problem ->
                              "UnitSet %s/%s (%s)"
                                  .formatted(ref.namespace(), ref.name(), problem))))
          .flatMap(Optional::stream)
          .sorted()
          .toList();
    } finally {
      deleteWork();
    }
  }

  private void deleteWork() {
    try {
      WorkDirectories.delete(work);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<String> findNewProblem(
      SetRef ref, PluginDirectory planned, TopologyCatalog topologies, AtomicBoolean hasFailed) {
    UnitSet set =
        client.resources(UnitSet.class).inNamespace(ref.namespace()).withName(ref.name()).get();
    if (set == null || set.getSpec() == null || set.isMarkedForDeletion()) {
      return Optional.empty();
    }
    Optional<Engine> current = active.find(set.getSpec().type());
    if (current.isEmpty()) {
      return Optional.empty();
    }
    Optional<Engine> next = planned.find(set.getSpec().type());
    if (next.isEmpty()) {
      return Optional.of("it doesn't provide the engine " + set.getSpec().type());
    }
    Optional<String> problem =
        findLostPort(current.get(), next.get())
            .or(() -> findProblem(set, planned, input -> findLostMode(input, topologies)))
            .or(() -> findTopologyProblem(ref, topologies))
            .filter(_ -> findProblem(set, active, _ -> Optional.empty()).isEmpty());
    if (problem.isPresent() && planned.engines().getFirst().loaded().faults() > 0) {
      hasFailed.set(true);
    }
    return problem;
  }

  /** Services would follow the new number at once, while the running servers keep the old one. */
  private static Optional<String> findLostPort(Engine current, Engine next) {
    return current.descriptor().ports().stream()
        .filter(port -> port.client() && !next.descriptor().ports().contains(port))
        .findFirst()
        .map(port ->
            "it lacks the client port %s with the number %d".formatted(port.name(), port.number()));
  }

  private Optional<String> findProblem(
      UnitSet set, PluginDirectory plugins, Function<PlanInput, Optional<String>> furtherCheck) {
    try {
      PlanInput input = new PlanReader(client, plugins).read(set);
      var forecast = new SetForecast(input);
      // Rendering the files shows the faults that only the agents would see otherwise.
      forecast.files();
      return forecast.problems().stream().findFirst().or(() -> furtherCheck.apply(input));
    } catch (PluginFault | PluginException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** A topology that is ready has a spec that the active build accepts. */
  private Optional<String> findTopologyProblem(SetRef set, TopologyCatalog topologies) {
    try {
      return topologies.all().values().stream()
          .flatMap(topology ->
              Stream.ofNullable(
                      client
                          .genericKubernetesResources(TopologyKind.context(topology.kind()))
                          .inNamespace(set.namespace())
                          .withName(set.name())
                          .get())
                  .filter(object -> Boolean.TRUE.equals(Fields.at(object, "status", "ready")))
                  .flatMap(object -> {
                    Conversion<Record> spec =
                        topology.read(object.<Map<String, Object>>get("spec"));
                    return spec.value().map(topology::validate).orElse(spec.problems()).stream();
                  }))
          .findFirst()
          .map(Problem::sentence);
    } catch (PluginFault | PluginException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** The set's topology object would be deleted, and its Services with it. */
  private static Optional<String> findLostMode(PlanInput input, TopologyCatalog topologies) {
    return input.view().topology().state().isPresent()
            && DecideUnitSet.decide(input.view()).topology()
                instanceof SetDecision.TopologyStep.Apply(SetView set)
            && topologies.all().values().stream()
                .allMatch(
                    topology -> topology.specFor(set, Optional.empty(), Memory.EMPTY).isEmpty())
        ? Optional.of("it has no topology for the mode " + set.mode())
        : Optional.empty();
  }
}
