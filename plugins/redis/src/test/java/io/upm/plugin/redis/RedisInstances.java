package io.upm.plugin.redis;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes instances with sane defaults: unit {@code db-0}, 7.0.15, 1 GiB, 1 core. */
public final class RedisInstances {
  private String version = "7.0.15";
  private String mode = RedisEngine.STANDALONE;
  private long memoryMiB = 1024;
  private Path root = Path.of("/");
  private Map<String, String> settings = Map.of();
  private int port = 6379;
  private Map<String, Integer> otherPorts = Map.of();
  private String portName = "redis";
  private int tlsPort = RedisEngine.TLS.number();
  private int ordinal;
  private String host = "db-0.db-headless-svc.apps.svc";

  private RedisInstances() {}

  public static RedisInstances anInstance() {
    return new RedisInstances();
  }

  public RedisInstances version(String value) {
    version = value;
    return this;
  }

  public RedisInstances mode(String value) {
    mode = value;
    return this;
  }

  public RedisInstances memoryMiB(long value) {
    memoryMiB = value;
    return this;
  }

  public RedisInstances root(Path value) {
    root = value;
    return this;
  }

  public RedisInstances settings(Map<String, String> value) {
    settings = value;
    return this;
  }

  /** Sets the instance's address and port. */
  public RedisInstances at(String address, int value) {
    host = address;
    port = value;
    return this;
  }

  /** Makes it a standalone Sentinel, which listens on the instance's main port. */
  public RedisInstances sentinel() {
    portName = "sentinel";
    return this;
  }

  public RedisInstances sentinelPort(int value) {
    otherPorts = Map.of("sentinel", value);
    return this;
  }

  private Map<String, Integer> withOtherPorts(Map<String, Integer> ports) {
    var all = new HashMap<>(ports);
    all.putAll(otherPorts);
    return all;
  }

  public RedisInstances tlsPort(int value) {
    tlsPort = value;
    return this;
  }

  public RedisInstances ordinal(int value) {
    ordinal = value;
    return this;
  }

  public Instance build() {
    Path data = root.resolve("DATA_MOUNT");
    return new Instance(
        new Instance.Identity("apps", "db", "db-" + ordinal, ordinal, host),
        EngineVersion.parse(version),
        mode,
        new Limits(memoryMiB << 20, 1000),
        new Layout(
            data,
            data.resolve("conf"),
            root.resolve("run"),
            Map.of("data", data, "certificate", root.resolve("CERT_MOUNT"))),
        settings,
        // Several instances may share an address.
        withOtherPorts(
            Map.of(
                portName,
                port,
                RedisEngine.TLS.name(),
                tlsPort,
                "redis-bus",
                port < 50_000 ? port + 10_000 : port - 10_000)),
        List.of(new Peer("db-" + ordinal, ordinal, host)));
  }
}
