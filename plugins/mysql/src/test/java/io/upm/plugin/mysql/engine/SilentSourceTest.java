package io.upm.plugin.mysql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.ServerReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how soon a replica reports a silent source. The clock is simulated. */
class SilentSourceTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration STEP = Duration.ofMillis(10);

  /** The source may freeze at any moment between two heartbeats, and between two probes. */
  @Test
  void isReportedAsSoonAsEnoughHeartbeatsAreMissing() {
    for (Duration heard = Duration.ZERO;
        heard.compareTo(ServerReader.HEARTBEAT) <= 0;
        heard = heard.plus(STEP)) {
      for (Duration probe = Duration.ZERO; probe.compareTo(SECOND) <= 0; probe = probe.plus(STEP)) {
        assertThat(told(heard, probe))
            .as("heard %s before, probed %s after it froze", heard, probe)
            .isLessThan(Duration.ofMillis(1700));
      }
    }
  }

  /**
   * @param heard the time from the last heartbeat to the freeze
   * @param probe the time from the freeze to the next probe of the replica
   * @return the time from the freeze until a probe detects it
   */
  private static Duration told(Duration heard, Duration probe) {
    Duration now = probe;
    while (heard.plus(now).compareTo(ServerReader.SILENCE) <= 0) {
      Duration early = MysqlProbe.untilSilence(heard.plus(now));
      now = now.plus(early.isPositive() ? early : SECOND);
    }
    return now;
  }

  @Test
  void aReplicaThatIsConnectedToItsSourceIsProbedAsUsual() {
    assertThat(MysqlProbe.untilSilence(Duration.ZERO)).isZero();
    assertThat(MysqlProbe.untilSilence(ServerReader.HEARTBEAT)).isZero();
    assertThat(MysqlProbe.untilSilence(ServerReader.SILENCE.plusMillis(1)))
        .as("told already")
        .isZero();
  }
}
