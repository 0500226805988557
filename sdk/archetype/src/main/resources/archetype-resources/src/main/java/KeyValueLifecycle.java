package ${package};

import io.upm.plugin.kit.FileWork;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Initializes, starts, stops and probes the server. It runs in the agent, in the server's
 * container.
 */
final class KeyValueLifecycle implements EngineLifecycle {
  /**
   * The connect timeout and the read timeout together must stay below the 3 seconds that a probe
   * may take.
   */
  private static final int TIMEOUT_MILLIS = 1000;

  static Path directory(Instance instance) {
    return instance.layout().data().resolve("store");
  }

  static Integer port(Instance instance) {
    return instance.ports().getOrDefault(KeyValuePlugin.PORT.name(), KeyValuePlugin.PORT.number());
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(directory(instance));
  }

  /**
   * This is one atomic step. If your engine needs several, initialize a temporary directory and
   * then rename it.
   */
  @Override
  public void initialize(Instance instance) {
    FileWork.run(
        "the data directory can't be created", () -> Files.createDirectories(directory(instance)));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    Path config = instance.layout().config();
    return new ProcessSpec(
        List.of(
            "perl",
            config.resolve(KeyValueConfig.PROGRAM).toString(),
            config.resolve(KeyValueConfig.FILE).toString()),
        Map.of(),
        instance.layout().data());
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port(instance));
    try (var socket = new Socket()) {
      socket.connect(address, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write("COUNT\n".getBytes(StandardCharsets.UTF_8));
      var reader =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      String keys = reader.readLine();
      return keys == null
          ? Health.notReady("the server closed the connection")
          : new Health(true, true, "", "", Map.of(), Map.of("keys", keys));
    } catch (IOException e) {
      return Health.down("the server doesn't answer: " + e.getMessage());
    }
  }
}
