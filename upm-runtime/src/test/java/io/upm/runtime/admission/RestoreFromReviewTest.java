package io.upm.runtime.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.Names;
import io.upm.operations.catalog.DataOrigin.RestoredFrom;
import io.upm.runtime.engine.SetRef;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreFromReviewTest {
  private static final List<Backup> BACKUPS =
      List.of(
          backup("lost", 1, ", \"restoredFrom\": {\"backup\": \"seed\", \"until\": \"\"}"),
          backup("empty", 4, ""));

  @Test
  void refusesABackupOfOneDatabaseWithATimeOfAnother() {
    assertThat(review("copy", "lost", "2027-01-05T03:00:00Z").problem()).isEmpty();
    assertThat(review("copy", "lost", "latest").problem()).isEmpty();
    assertThat(
            review("copy", "s3://backups/shop/orders/lost", "2027-01-05T06:00:00Z")
                .problem()
                .orElseThrow()
                .allowed())
        .contains(
            "2 databases have had the name shop/orders",
            "--backup lost",
            "--backup empty",
            "2.0 KiB");
  }

  @Test
  void warnsIfAManifestRepeatsItsRestore() {
    assertThat(review("orders", "seed", "").warning().orElseThrow())
        .contains("without its later changes: those are in Backup lost");
    assertThat(review("orders", "lost", "latest").warning()).isEmpty();
    assertThat(review("other", "seed", "").warning()).isEmpty();
  }

  private static RestoreFromReview review(String set, String backup, String until) {
    return new RestoreFromReview(new SetRef("shop", set), new RestoredFrom(backup, until), BACKUPS);
  }

  /** The backup is an hour younger than its set. */
  private static Backup backup(String name, int hourOfCreation, String origin) {
    return Serialization.unmarshal(
        """
        metadata:
          name: %s
          annotations: {%s: '{"created": "2027-01-05T0%d:00:00Z"%s}'}
        spec: {unitSet: orders, type: acme, action: backup}
        status: {phase: Succeeded, location: 's3://backups/shop/orders/%1$s/', bytes: 2048, completionTime: '2027-01-05T0%d:00:00Z'}
        """
            .formatted(
                name, Names.ANNOTATION_DEFINITION, hourOfCreation, origin, hourOfCreation + 1),
        Backup.class);
  }
}
