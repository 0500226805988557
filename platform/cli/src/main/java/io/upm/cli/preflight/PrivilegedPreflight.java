package io.upm.cli.preflight;

import static io.upm.operations.ReleaseFloor.VERSION;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BackupStore;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.backup.StoreOptions;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubOptions;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.ChartDeployment;
import io.upm.cli.support.CliException;
import io.upm.operations.ReleaseFloor;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.bucket.StandbyPeers;
import io.upm.runtime.preflight.UpgradeObstacle;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks of {@code upm preflight} that need Secrets or the hub's login, which the chart's Job
 * doesn't get. None of these obstacles endangers data, so a check that can't run is only reported.
 *
 * @param endpoint replaces that of each BackupStore
 */
record PrivilegedPreflight(
    KubernetesClient client, HubOptions hub, @Nullable String endpoint, PrintWriter warnings) {
  private static final int CONCURRENT_SETS = 8;

  List<UpgradeObstacle> findObstacles(List<UnitSet> sets) {
    return Stream.concat(
            sets.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_SETS, this::ofSet))
                .flatMap(List::stream),
            ChartDeployment.isInstalled(client, "hub")
                ? unlessUnreadable("the hub's linked clusters", this::findOldLinks).stream()
                : Stream.empty())
        .toList();
  }

  private List<UpgradeObstacle> ofSet(UnitSet set) {
    String peers =
        "the source and the standbys of %s/%s"
            .formatted(set.getMetadata().getNamespace(), set.getMetadata().getName());
    return Stream.concat(
            findImport(set).stream(), unlessUnreadable(peers, () -> findOldPeers(set)).stream())
        .toList();
  }

  /** Nothing records the release that has started an import. */
  private Optional<UpgradeObstacle> findImport(UnitSet set) {
    String namespace = set.getMetadata().getNamespace();
    String name = set.getMetadata().getName();
    return Optional.ofNullable(
            client.secrets().inNamespace(namespace).withName(Names.importSecret(name)).get())
        .map(_ ->
            UpgradeObstacle.of(
                set,
                "It is importing a database, and this release can't finish an import that one before %s has started."
                    .formatted(VERSION),
                "Finish the import with --cutover, or end it:\n  upm import %s -n %s --abort"
                    .formatted(name, namespace)));
  }

  private List<UpgradeObstacle> findOldPeers(UnitSet set) {
    if (set.getSpec().backup() == null
        || set.getStatus() == null
        || Conditions.find(set.getStatus().conditions(), ConditionTypes.STANDBY).isEmpty()) {
      return List.of();
    }
    BackupStore store =
        StoreOptions.find(client, set.getMetadata().getNamespace(), null, Optional.of(set));
    try (BucketReader bucket = StoreOptions.open(client, store, endpoint)) {
      return StandbyPeers.findOutdated(bucket, set, Instant.now()).stream()
          .map(record ->
              UpgradeObstacle.of(
                  set,
                  "Its source or standby runs a release before %s, which has written %s."
                      .formatted(VERSION, record),
                  "Upgrade UPM in that set's cluster to %s.".formatted(VERSION)))
          .toList();
    }
  }

  private List<UpgradeObstacle> findOldLinks() {
    try (HubClient opened = hub.open()) {
      return oldLinks(opened.list(HubRequest.get("/clusters")));
    }
  }

  static List<UpgradeObstacle> oldLinks(List<JsonNode> clusters) {
    return clusters.stream()
        .filter(cluster -> ReleaseFloor.excludes(cluster.path("linkVersion").asText()))
        .map(cluster ->
            new UpgradeObstacle(
                "Cluster " + cluster.path("name").asText(),
                "Its link has version %s, and the new hub needs %s or later."
                    .formatted(cluster.path("linkVersion").asText(), VERSION),
                "Upgrade UPM in that cluster to %s. If it no longer exists, run:\n  upm cluster remove %s"
                    .formatted(VERSION, cluster.path("name").asText())))
        .toList();
  }

  private List<UpgradeObstacle> unlessUnreadable(
      String subject, Supplier<List<UpgradeObstacle>> check) {
    try {
      return check.get();
    } catch (CliException | ViewException e) {
      warnings.printf(
          "upm: %s must run %s or later, and were not checked: %s%n",
          subject, VERSION, e.getMessage());
      warnings.flush();
      return List.of();
    }
  }
}
