package io.upm.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.TestManifests;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyPeersTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {began: '2027-01-08T11:59:00Z', position: {epoch: '0'}}            | true
          {began: '2027-01-08T11:59:00Z', position: {'upm:announces': true}} | false
          {began: '2027-01-08T11:00:00Z', position: {epoch: '0'}}            | false
          {}                                                                 | false
          """)
  void onlyACurrentRecordOfAnOldReleaseCounts(String manifest, boolean expected) {
    Instant now = Instant.parse("2027-01-08T12:00:00Z");

    assertThat(StandbyPeers.isOutdated(TestManifests.tree(manifest), now)).isEqualTo(expected);
  }
}
