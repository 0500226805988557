package io.upm.plugin.redis.importing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportRelayTest {
  private static final Accounts NO_ACCOUNTS = _ -> Optional.empty();

  @Test
  void aWaitingActionListensAgainAfterAnOutdatedProbe(@TempDir Path root) throws IOException {
    Instance instance = RedisInstances.anInstance().root(root).build();
    InetSocketAddress address = freeAddress();
    try (var relay = new ImportRelay(address)) {
      var link = new FutureTask<>(() -> relay.awaitLink(instance, NO_ACCOUNTS));
      Thread action = Thread.ofVirtual().start(link);
      await().until(() -> action.getState() == Thread.State.TIMED_WAITING);

      relay.maintain(instance, NO_ACCOUNTS, Health.notReady("").withFact("readOnly", "false"));

      await().ignoreExceptionsInstanceOf(IOException.class).until(() -> answersPing(address));
      action.interrupt();
      assertThatThrownBy(link::get).hasCauseInstanceOf(InterruptedException.class);
    }
  }

  private static InetSocketAddress freeAddress() throws IOException {
    try (var free = new ServerSocket(0)) {
      return new InetSocketAddress(InetAddress.getLoopbackAddress(), free.getLocalPort());
    }
  }

  private static boolean answersPing(InetSocketAddress address) throws IOException {
    try (var relay = new RespConnection(new Socket(address.getAddress(), address.getPort()))) {
      return "PONG".equals(relay.call("PING"));
    }
  }
}
