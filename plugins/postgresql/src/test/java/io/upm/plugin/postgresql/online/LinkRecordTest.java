package io.upm.plugin.postgresql.online;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkRecordTest {
  @ParameterizedTest
  @CsvSource({
    "pending 1 0/A0, 1, 1, 0/A0, false, true",
    "pending 1 1/0, 1, 7, 0/FFFFFF, false, true",
    "pending 1 0/A0, 1, 1, 0/100, false, false",
    "pending 1 0/A0, 2, 1, 0/A0, false, false",
    "pending 1 0/A0, 1, 1, , false, false",
    "running 1 1, 1, 1, 0/A0, true, true",
    "running 1 1, 1, 2, 0/A0, true, false",
    "running 1 1, 2, 1, 0/A0, true, false",
    "running 1 1, 1, 1, 0/A0, false, false",
    "running 1 1, 1, 1, , true, false",
    "none, 1, 1, 0/A0, true, false"
  })
  void aPromotionALostSlotOrDiscardedChangesMayLeaveAGap(
      String stored,
      String publisher,
      String own,
      String confirmed,
      boolean isSubscribed,
      boolean isGapless) {
    var now = new LinkRecord.Observed(publisher, own, Optional.ofNullable(confirmed), isSubscribed);

    assertThat(LinkRecord.parse(stored).filter(record -> record.isGapless(now)).isPresent())
        .isEqualTo(isGapless);
  }
}
