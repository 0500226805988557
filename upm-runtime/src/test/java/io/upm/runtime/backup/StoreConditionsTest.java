package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupSchedule;
import io.upm.api.Conditions.DesiredCondition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreConditionsTest {
  @Test
  void whatAnOlderAgentDoesNotReportIsUnknown() {
    var found = conditions(Map.of("write", "", "read", "", "delete", ""));

    assertThat(found)
        .filteredOn(one -> one.status().equals("Unknown"))
        .extracting(DesiredCondition::type)
        .containsExactly("Overwritable", "LifecycleSafe", "Versioned", "Locked");
    assertThat(StoreConditions.needsRetry(found)).isFalse();
  }

  @Test
  void aWriteOnceBucketIsARuleAndNotAFailureToRetry() {
    var found = conditions(Map.of("overwrite", "RetentionPolicyNotMet", "delete", "refused"));

    assertThat(describe(found, "Overwritable"))
        .startsWith("False")
        .contains("write-once", "Standbys need overwrites");
    assertThat(StoreConditions.needsRetry(found)).isFalse();
    assertThat(StoreConditions.needsRetry(conditions(Map.of("delete", "refused")))).isTrue();
  }

  @Test
  void showsVersioningAndTheLockPeriod() {
    var found =
        conditions(Map.of("versioning", "Enabled", "lockDays", "30", "lockMode", "COMPLIANCE"));

    assertThat(describe(found, "Versioned")).startsWith("True");
    assertThat(describe(found, "Locked"))
        .startsWith("True")
        .contains("30 days, in compliance mode");
  }

  @ParameterizedTest
  @CsvSource({
    "@daily, keepFor: 14d, '', 15",
    "@daily, keepFor: 14d, fullEvery: 1w, 22",
    "0 2 * * 1-5, keepFor: 36h, '', 5",
    "@weekly, keepLast: 4, '', 28"
  })
  void aLifecycleRuleMustOutlastTheOldestBackup(
      String cron, String retention, String parameters, int days) {
    BackupSchedule schedule =
        Serialization.unmarshal(
            """
            metadata: {name: nightly}
            spec: {schedule: "%s", retention: {%s}, backup: {type: toy, action: backup, parameters: {%s}}}
            """
                .formatted(cron, retention, parameters),
            BackupSchedule.class);

    assertThat(
            describe(
                conditions(Map.of("expiryDays", String.valueOf(days - 1)), schedule),
                "LifecycleSafe"))
        .startsWith("False")
        .contains("nightly needs them for %d days".formatted(days));
    assertThat(
            describe(
                conditions(Map.of("expiryDays", String.valueOf(days)), schedule), "LifecycleSafe"))
        .startsWith("True");
  }

  private static List<DesiredCondition> conditions(
      Map<String, String> outcomes, BackupSchedule... schedules) {
    return new StoreConditions("orders-0", outcomes).of(List.of(schedules));
  }

  private static String describe(List<DesiredCondition> conditions, String type) {
    return conditions.stream()
        .filter(one -> one.type().equals(type))
        .map(one -> one.status() + " " + one.message())
        .findFirst()
        .orElseThrow();
  }
}
