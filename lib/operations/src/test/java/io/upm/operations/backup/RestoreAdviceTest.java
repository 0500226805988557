package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredSet;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreAdviceTest {
  private static final String BACKUP =
      """
      metadata: {name: night, namespace: sales}
      spec: {unitSet: orders, type: acme, action: backup, store: s3}
      status: {phase: Succeeded, location: "s3://backups/sales/orders/night/", completionTime: "2026-11-22T02:00:00Z"}
      """;

  @ParameterizedTest
  @CsvSource({
    "noon, '', run: upm backups sales/orders",
    "'', 0/1, also needs --backup",
    "'', 2026-11-22T01:00:00Z, --until: 2026-11-22T01:00:00Z",
    "'', 2026-11-22T03:00:00Z, by: --backup night",
    "'', 2999-01-01T00:00:00Z, Omit --until"
  })
  void onlyTheToolIsAdvisedOfCommandsAndOptions(String backup, String until, String advice) {
    StoredSet set =
        CatalogCodec.fromObjects(
            "sales", "orders", List.of(Serialization.unmarshal(BACKUP, Backup.class)), List.of());

    assertThatThrownBy(
            () -> RestoreChoice.of(set, backup, until, Instant.parse("2026-11-23T00:00:00Z")))
        .hasMessageContaining(advice)
        .isInstanceOfSatisfying(
            ViewException.class, e -> assertThat(e.apiMessage()).doesNotContain("--", "upm "));
  }
}
