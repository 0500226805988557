package io.upm.testkit.scenario;

import io.fabric8.kubernetes.client.Config;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the namespace and the UnitSets of one engine's scenarios. They share a set, because
 * creating one takes longer than most of them. A failed scenario's sets are deleted, so that it
 * doesn't fail the next one.
 */
final class ScenarioRun implements AutoCloseable {
  final ScenarioSuite engine;
  final ScenarioNamespace namespace;
  final Terminal terminal;
  private final List<ScenarioSet> sets = new ArrayList<>();
  private @Nullable ScenarioSet shared;
  private int createdSets;

  ScenarioRun(ScenarioSuite engine) {
    String kubeconfig = System.getenv("UPM_KUBECONFIG");
    if (kubeconfig == null) {
      throw new IllegalStateException(
          "The scenarios need a cluster. Run upm plugin try --scenarios, or set UPM_KUBECONFIG.");
    }
    Config config = Config.fromKubeconfig(System.getenv("UPM_CONTEXT"), new File(kubeconfig));
    this.engine = engine;
    this.namespace = new ScenarioNamespace(config);
    this.terminal =
        new Terminal(
            Path.of(kubeconfig), config.getCurrentContext().getName(), engine.toolDirectories());
  }

  /**
   * Returns a healthy set with data. It has three units if the engine replicates, and otherwise
   * one.
   */
  ScenarioSet sharedSet() throws IOException {
    if (shared == null) {
      shared = defineSet("orders", engine.replication().value().isPresent() ? 3 : 1);
      shared.create();
      shared.verifyHealthyWithAllData();
    }
    return shared;
  }

  /** Defines a set with as few units as possible, which is deleted after this scenario. */
  ScenarioSet defineSmallSet(String purpose) throws IOException {
    return defineSet(
        purpose,
        engine.replication().value().map(EngineAdapter.Replication::minimumUnits).orElse(1));
  }

  ScenarioSet defineSet(String purpose, int units) throws IOException {
    var set =
        new ScenarioSet(this, new SetManifest(engine.manifest(), purpose + ++createdSets, units));
    sets.add(set);
    return set;
  }

  boolean upmChoosesPrimary() {
    return engine
        .replication()
        .value()
        .filter(one -> one.leadership() == EngineAdapter.Leadership.CHOSEN_BY_UPM)
        .isPresent();
  }

  /** Includes the logs, which are deleted with the sets. */
  String describeSets() {
    return sets.stream()
        .map(set -> set.status() + set.upm("logs", set.name(), "--tail", "40").output())
        .collect(Collectors.joining("\n"));
  }

  void deleteExtraSets() {
    for (ScenarioSet set : List.copyOf(sets)) {
      if (!set.equals(shared)) {
        deleteSet(set);
      }
    }
  }

  void deleteSet(ScenarioSet set) {
    namespace.delete("UnitSet", set.name());
    sets.remove(set);
  }

  void deleteAllSets() {
    shared = null;
    deleteExtraSets();
  }

  @Override
  public void close() throws IOException {
    try (namespace;
        terminal) {
      deleteAllSets();
    }
  }
}
