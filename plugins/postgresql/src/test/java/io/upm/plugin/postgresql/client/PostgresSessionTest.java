package io.upm.plugin.postgresql.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.spi.Password;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PostgresSessionTest {
  /**
   * The kernel accepts the connections of a frozen server, so a login waits for the first reply.
   */
  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLoginAtAFrozenServerTimesOutWithAndWithoutTls() throws IOException {
    try (var frozen = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var login =
          new PostgresLogin(
              frozen.getInetAddress().getHostAddress(),
              frozen.getLocalPort(),
              "postgres",
              Password.of("secret"));

      assertThatThrownBy(() -> PostgresSession.open(login, Duration.ofSeconds(1)))
          .isInstanceOf(SQLException.class)
          .matches(NetworkFailure::isTimeout);
      assertThatThrownBy(() -> PostgresSession.openForMonitoring(login, Duration.ofMillis(300)))
          .isInstanceOf(SQLException.class)
          .matches(NetworkFailure::isTimeout);
    }
  }
}
