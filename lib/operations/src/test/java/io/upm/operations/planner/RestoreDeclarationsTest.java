package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStore;
import io.upm.api.Database;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.spi.action.BackupDescriptor;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestoreDeclarationsTest {
  @Test
  void theRequestsOfAPlanDoNotDependOnTheNumberOfDatabases() {
    assertThat(requestsToPlan(300)).isEqualTo(requestsToPlan(3));
  }

  private static int requestsToPlan(int databases) {
    var requests = new AtomicInteger();
    var client =
        (KubernetesClient)
            Proxy.newProxyInstance(
                KubernetesClient.class.getClassLoader(),
                new Class<?>[] {KubernetesClient.class},
                (_, _, _) -> {
                  requests.incrementAndGet();
                  throw new KubernetesClientException("Forbidden", 403, null);
                });
    StoredBackup base = backupWith(databases);
    BackupStore store =
        Serialization.unmarshal("metadata: {name: s3}\nspec: {bucket: backups}", BackupStore.class);
    OperationPlan plan =
        new RestorePlanner(
                new RestoreTarget(new NamespaceReader(client, "shop"), "orders"),
                new RestoreSource(
                    new StoredSet("shop", "orders", List.of(base), /* logArchive= */ false),
                    new RestoreChoice(base, ""),
                    Optional.of(store),
                    Optional.empty(),
                    Optional.empty()),
                new RestorePlanner.Request(
                    "s3",
                    Optional.empty(),
                    RestorePlanner.Target.EXACT,
                    Optional.empty(),
                    Optional.empty(),
                    CreatePlanner.Tuning.NONE,
                    Optional.empty(),
                    Optional.empty(),
                    List.of()),
                Optional.empty())
            .plan(Optional.empty());
    assertThat(plan.writes()).hasSize(1 + databases);
    return requests.get();
  }

  private static StoredBackup backupWith(int databases) {
    SetDefinition definition =
        SetDefinition.of(
            Serialization.unmarshal(
                "metadata: {name: orders}\nspec: {type: acme, units: 1}", UnitSet.class),
            IntStream.range(0, databases)
                .mapToObj(at ->
                    Serialization.unmarshal(
                        "metadata: {name: d%d}\nspec: {unitSet: orders}".formatted(at),
                        Database.class))
                .toList());
    Instant time = Instant.parse("2026-11-22T02:00:00Z");
    return new StoredBackup(
        "night",
        "s3://backups/shop/orders/night/",
        StoredBackup.Content.FULL,
        "acme",
        "1.2",
        "backup",
        time,
        1,
        1,
        "",
        "",
        Map.of(BackupDescriptor.DEFINITION, definition.storedForm()),
        time,
        /* authenticated= */ true);
  }
}
