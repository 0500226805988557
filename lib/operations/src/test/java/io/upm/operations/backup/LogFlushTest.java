package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.UnitSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFlushTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{store: s3} | 1 | ''",
        "null | 1 | its spec.backup doesn't archive logs in the store s3",
        "{store: other} | 1 | its spec.backup doesn't archive logs in the store s3",
        "{store: s3} | 0 | none of its units is ready"
      })
  void saysWhyARestoreMayLackTheLastChanges(String backup, int ready, String expected) {
    UnitSet set =
        Serialization.unmarshal(
            "spec: {type: acme, units: 1, backup: %s}\nstatus: {readyUnits: %d}"
                .formatted(backup, ready),
            UnitSet.class);

    assertThat(LogFlush.obstacle(set, "s3").orElse("")).isEqualTo(expected);
  }
}
