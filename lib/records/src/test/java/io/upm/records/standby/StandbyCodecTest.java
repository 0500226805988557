package io.upm.records.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The strings in these tests are released: volumes and buckets have them, and 0.4.0 can be at the
 * other end.
 */
class StandbyCodecTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "standby.role=checking standby.epoch=0",
        "standby.role=fenced standby.epoch=1 standby.peer=west",
        "standby.role=leaving standby.epoch=1 standby.peer=west standby.nextEpoch=2 standby.notice=n",
        "standby.role=following standby.epoch=0 position= dataUntil=9 lag=3 upm:standby.delay=60 streaming=true promotion=requested password.root=p",
        "standby.role=following standby.epoch=0 problem=p diverged=false promotion=agreed",
        "diverged=true promotion=planned",
        "standby.role=source standby.epoch=2 position=0/7 promotion=forced rank=5 releasedAt=2027-01-01T00:00:00Z incomplete=true memory.timeline=3"
      })
  void aReleasedReplyKeepsItsForm(String text) {
    assertThat(StandbyCodec.encodeReply(StandbyCodec.decodeReply(values(text))))
        .isEqualTo(values(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "standby.poll=true standby.forcedEpoch=0",
        "standby.poll=false standby.primaryEpoch=2",
        "standby.poll=true standby.handoverEpoch=1 standby.peer=west position="
      })
  void aReleasedPollKeepsItsForm(String text) {
    assertThat(StandbyCodec.decodePoll(values(text)).map(StandbyCodec::encodePoll))
        .contains(values(text));
  }

  @Test
  void aReleasedClaimKeepsItsForm() {
    Map<String, String> stored = values("claimEpoch=1 claimPrimary=west claimPosition=0/7");
    var claim = new PrimaryClaim(1, "west", Optional.of("0/7"));
    assertThat(StandbyCodec.decodeClaim(stored)).contains(claim);
    assertThat(StandbyCodec.encodeClaim(claim)).isEqualTo(stored);
  }

  @Test
  void passwordsAreNeitherInFactsNorInLogs() {
    StandbyReply reply =
        StandbyCodec.decodeReply(values("standby.role=following password.root=hidden"));
    assertThat(StandbyCodec.encodeFacts(reply) + " " + reply).doesNotContain("hidden");
  }

  @Test
  void anUnknownRoleIsNotTakenForASource() {
    assertThat(StandbyCodec.decodeFacts(values("standby.role=later lag=high")).role())
        .isEqualTo(StandbyReply.Role.CHECKING);
  }

  private static Map<String, String> values(String text) {
    return Stream.of(text.split(" "))
        .map(pair -> pair.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }
}
