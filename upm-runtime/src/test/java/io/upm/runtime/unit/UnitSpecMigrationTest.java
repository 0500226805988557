package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.StoragePolicySpec;
import io.upm.api.Unit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnitSpecMigrationTest {
  private static final String[] FIELDS = {
    "spec/standbyOf={source: 's3://b-1/shop/orders', delay: 30m}",
    "spec/storagePolicy={growUpTo: 1Ti}",
    "spec/revisedDefaults=[{name: Cache, parameters: {buffer: '2'}}, {name: Empty}]"
  };

  /** As UPM 0.4.0 writes and reads them. */
  private static final Map<String, String> KEPT =
      Map.of(
          "upm.io/standby-of",
          """
          {"delay":"30m","source":"s3://b-1/shop/orders"}\
          """,
          "upm.io/defaults-parameters",
          """
          {"revisions":[{"name":"Cache","parameters":{"buffer":"2"}},{"name":"Empty"}]}\
          """);

  private static final Map<String, String> POLICY =
      Map.of("upm.io/storage-policy", "{\"growUpTo\":\"1Ti\"}");
  private static final Map<String, String> APPLIED = Map.of("unit-operator/applied-hash", "hash");

  @Test
  void bothFormsGetTheSamePodAndTheSameDocument() {
    UnitViews old = annotated(new UnitViews(), List.of(KEPT, POLICY, APPLIED));
    UnitViews migrated = annotated(new UnitViews(FIELDS), List.of(APPLIED));
    UnitSpecMigration.annotateForRollback(migrated.unit);

    assertThat(document(old))
        .isNotEqualTo(document(new UnitViews()))
        .isEqualTo(document(migrated))
        .isEqualTo(document(new UnitViews(FIELDS)));
    assertThat(old.decide().pod())
        .isInstanceOf(UnitDecision.PodStep.Create.class)
        .isEqualTo(migrated.decide().pod());
    assertThat(UnitSpecMigration.storagePolicy(old.unit))
        .contains(migrated.unit.getSpec().storagePolicy());
    assertThat(UnitSpecMigration.revisedDefaults(old.unit))
        .isEqualTo(migrated.unit.getSpec().revisedDefaults());
  }

  @Test
  void keepsTheAnnotationsThatARollbackNeeds() {
    Unit unit = new UnitViews(FIELDS).unit;

    UnitSpecMigration.annotateForRollback(unit);

    assertThat(unit.getMetadata().getAnnotations()).isEqualTo(KEPT);
  }

  @Test
  void ignoresTheFieldsThatAnOlderRuntimeHasPreserved() {
    UnitViews promoted = annotated(new UnitViews(FIELDS), List.of(APPLIED));
    Unit edited =
        annotated(
                new UnitViews(FIELDS),
                List.of(
                    Map.of(
                        "upm.io/storage-policy",
                        "{\"growUpTo\":\"2Ti\"}",
                        "upm.io/standby-of",
                        "{\"source\":\"s3://b-1/shop/other\"}")))
            .unit;

    assertThat(document(promoted)).isEqualTo(document(new UnitViews()));
    assertThat(UnitSpecMigration.storagePolicy(edited).map(StoragePolicySpec::growUpTo))
        .contains("2Ti");
    assertThat(UnitSpecMigration.standbyOf(edited).orElseThrow().source()).endsWith("other");
  }

  @Test
  void aStandbyWithAnUnreadableAnnotationStaysAStandby() {
    UnitViews views =
        annotated(new UnitViews(FIELDS), List.of(APPLIED, Map.of("upm.io/standby-of", "{")));

    assertThat(document(views)).isEqualTo(document(new UnitViews(FIELDS)));
  }

  private static UnitViews annotated(UnitViews views, List<Map<String, String>> annotations) {
    var all = new HashMap<String, String>();
    annotations.forEach(all::putAll);
    views.unit.getMetadata().setAnnotations(all);
    return views;
  }

  private static Map<String, String> document(UnitViews views) {
    return views.decide().configMap().orElseThrow().getData();
  }
}
