package io.upm.runtime.plan;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.host.archive.PluginArchive;
import io.upm.operations.plan.PlanView;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginEngine;
import io.upm.runtime.engine.PluginState;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * Plans a change of a plugin's active build for each UnitSet that follows it. The new build is
 * loaded into a separate host and unloaded afterwards, so it never serves anything.
 */
public final class PluginPlanner {
  /** Each UnitSet needs several requests, which mostly wait for the API server. */
  private static final int CONCURRENT_SETS = 8;

  private final KubernetesClient client;
  private final PluginDirectory active;

  /** Thrown for a build that can't become active. The message says why. */
  public static final class UnusableBuildException extends Exception {
    private static final long serialVersionUID = 1L;

    UnusableBuildException(String message) {
      super(message);
    }
  }

  /**
   * @param active the plugins that are active now
   */
  public PluginPlanner(KubernetesClient client, PluginDirectory active) {
    this.client = client;
    this.active = active;
  }

  /**
   * Returns the effect of a build on each UnitSet.
   *
   * @param images the {@code spec.images} of its Plugin object
   * @param work where the build is unpacked; the caller deletes it
   */
  public PlanView plan(PluginArchive build, Map<String, String> images, Path work)
      throws UnusableBuildException {
    PluginDirectory planned = active.isolated(build, images, work);
    try {
      return plan(build, planned);
    } finally {
      // An interrupted thread would skip the unloading, so another one does it.
      CompletableFuture.runAsync(planned::close, Thread::startVirtualThread).join();
    }
  }

  private PlanView plan(PluginArchive build, PluginDirectory planned)
      throws UnusableBuildException {
    if (planned.engines().isEmpty()) {
      throw new UnusableBuildException(
          planned.states().stream()
              .map(PluginState::problem)
              .filter(problem -> !problem.isEmpty())
              .findFirst()
              .orElse("plugin %s can't be loaded".formatted(build.key())));
    }
    PluginEngine next = planned.engines().getFirst();
    String engine = next.descriptor().engine();
    Optional<Engine> current = active.find(engine);
    if (current.isPresent() && !current.get().plugin().id().equals(build.key().id())) {
      throw new UnusableBuildException(
          "engine %s is already provided by plugin %s".formatted(engine, current.get().plugin()));
    }
    var reader = new PlanReader(client, planned);
    return new PlanView(
        followingSets(engine).stream()
            .gather(
                Gatherers.mapConcurrent(
                    CONCURRENT_SETS,
                    set ->
                        new PluginForecast(set, current, next)
                            .plan(reader.read(set).withCurrentEngine(current))))
            .toList());
  }

  /** Returns the sets that use the active plugin version. A set that pins one is not affected. */
  private List<UnitSet> followingSets(String engine) {
    return client.resources(UnitSet.class).inAnyNamespace().list().getItems().stream()
        .filter(set -> set.getSpec() != null && engine.equals(set.getSpec().type()))
        .filter(set -> set.getSpec().pluginVersion().isEmpty())
        .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
        .sorted(
            Comparator.comparing((UnitSet set) -> set.getMetadata().getNamespace())
                .thenComparing(set -> set.getMetadata().getName()))
        .toList();
  }
}
