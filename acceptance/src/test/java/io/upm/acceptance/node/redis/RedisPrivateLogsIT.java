package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.LoggingSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A crash report reaches the Pod's log without the arguments of the running command. */
@Tag("side-by-side")
@Tag("redis")
class RedisPrivateLogsIT {
  @Test
  void hidesValuesInACrashReport() throws InterruptedException {
    try (var set = new LoggingSet("redis")) {
      String pid =
          set.upm
              .connect("INFO server\n", LoggingSet.NAME)
              .out()
              .replaceFirst("(?s).*process_id:(\\d+).*", "$1");
      Thread client =
          Thread.startVirtualThread(
              () -> set.send("SET MARK-key a\nEVAL 'while true do end' 1 MARK-key MARK-value\n"));
      set.awaitPodLog("Slow script detected");
      set.cluster.execOrFail(LoggingSet.UNIT, "redis", "sh", "-c", "kill -SEGV " + pid);

      assertThat(set.awaitPodLog("BUG REPORT END"))
          .doesNotContain("MARK")
          .contains("crashed by signal: 11", "STACK TRACE", "argv[1]: <redacted>");
      assertThat(set.fullLog("engine")).contains("MARK-value");
      client.join();
    }
  }
}
