package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStore;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.action.BackupDescriptor;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreOmittedRowsTest {
  private static final OmittedRows DRAFTS =
      new OmittedRows(OmittedRows.Kind.UNLOGGED, 1, "shop.public.drafts");
  private static final String WARNING = "The new set lacks the rows of 1 unlogged table.";

  /** The client of a user who may read nothing, so that the plan depends on the bucket alone. */
  private static final KubernetesClient FORBIDDEN =
      (KubernetesClient)
          Proxy.newProxyInstance(
              KubernetesClient.class.getClassLoader(),
              new Class<?>[] {KubernetesClient.class},
              (_, _, _) -> {
                throw new KubernetesClientException("Forbidden", 403, null);
              });

  private final UnitSet original =
      Serialization.unmarshal(
          "metadata: {name: orders, namespace: shop}\nspec: {type: acme, units: 1}", UnitSet.class);
  private Map<String, String> recorded = DRAFTS.manifestValues();
  private Optional<UnitSet> live = Optional.of(original);
  private Optional<OmittedRows> flushed = Optional.empty();

  @Test
  void aCopyIsRefusedUnlessTheUserNamesTheKind() {
    assertThatThrownBy(() -> warnings("copy", "memory-rows"))
        .isInstanceOf(ViewException.class)
        .hasMessageContainingAll("1 unlogged table", "SET LOGGED", "--omit unlogged-rows");
    assertThatThrownBy(() -> warnings("copy", "unlogged")).hasMessageContaining("can't omit");
    assertThat(warnings("copy", "unlogged-rows")).contains(WARNING);
  }

  @Test
  void eachKindMustBeNamedAndReachesTheAgent() {
    recorded = Map.of("emptyMemoryTables", "1", "invalidViews", "2");

    assertThatThrownBy(() -> warnings("copy", "memory-rows"))
        .hasMessageContainingAll("2 invalid views", "--omit invalid-views");
    assertThat(
            planner("copy", "invalid-views", "memory-rows")
                .manifest()
                .at("/spec/restoreFrom/parameters/omit")
                .asText())
        .isEqualTo("memory-rows,invalid-views");
  }

  @Test
  void aTableThatWasCreatedAfterTheBackupCounts() {
    recorded = Map.of();
    assertThat(warnings("copy")).noneMatch(warning -> warning.contains("rows"));

    flushed = OmittedRows.from(DRAFTS.resultValues());
    assertThatThrownBy(() -> warnings("copy")).hasMessageContaining("(shop.public.drafts)");
  }

  @Test
  void theAnnotationOfTheOriginalAllowsACopyAndOutlivesIt() {
    original.getMetadata().setAnnotations(Map.of("upm.io/omit", "unlogged-rows"));
    assertThat(warnings("copy")).contains(WARNING);

    live = Optional.empty();
    assertThat(warnings("copy")).contains(WARNING);
    assertThat(planner("orders").manifest().at("/metadata/annotations/upm.io~1omit").asText())
        .isEqualTo("unlogged-rows");
    assertThat(planner("copy").manifest().toString()).doesNotContain("upm.io/omit");
  }

  @Test
  void theReplacementOfALostSetOnlyWarns() {
    live = Optional.empty();

    assertThat(warnings("orders")).contains(WARNING);
  }

  private List<String> warnings(String name, String... omit) {
    return planner(name, omit).plan(Optional.empty()).warnings();
  }

  private RestorePlanner planner(String name, String... omit) {
    var position = new HashMap<>(recorded);
    position.put(BackupDescriptor.DEFINITION, SetDefinition.of(original, List.of()).storedForm());
    Instant time = Instant.parse("2026-11-22T02:00:00Z");
    var base =
        new StoredBackup(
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
            position,
            time,
            /* authenticated= */ true);
    BackupStore store =
        Serialization.unmarshal("metadata: {name: s3}\nspec: {bucket: backups}", BackupStore.class);
    return new RestorePlanner(
        new RestoreTarget(new NamespaceReader(FORBIDDEN, "shop"), name),
        new RestoreSource(
            new StoredSet("shop", "orders", List.of(base), /* logArchive= */ false),
            new RestoreChoice(base, ""),
            Optional.of(store),
            live,
            flushed),
        new RestorePlanner.Request(
            "s3",
            Optional.empty(),
            RestorePlanner.Target.EXACT,
            Optional.empty(),
            Optional.empty(),
            CreatePlanner.Tuning.NONE,
            Optional.empty(),
            Optional.empty(),
            List.of(omit)),
        Optional.empty());
  }
}
