package io.upm.plugin.redis.it;

import static org.awaitility.Awaitility.await;

import io.upm.host.capability.PluginCapabilities;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.importing.ImportRelay;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.instance.Instance;
import io.upm.testkit.IdleAgent;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.EngineBox;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A UnitSet whose probes and reconciler keep running while the import's actions do. */
final class ImportingSet implements AutoCloseable {
  private final List<RedisUnit> units = new ArrayList<>();
  private final Map<RedisUnit, ImportRelay> relays = new HashMap<>();
  private final List<Process> forwarders = new ArrayList<>();
  private final Optional<RedisLoop> loop;

  /**
   * @param prepare changes each unit's files before its start
   */
  ImportingSet(String image, String mode, int count, Consumer<RedisUnit> prepare)
      throws IOException {
    for (int ordinal = 0; ordinal < count; ordinal++) {
      int port;
      try (var free = new ServerSocket(0)) {
        port = free.getLocalPort();
      }
      var relay = new ImportRelay(new InetSocketAddress(port));
      RedisUnit unit =
          RedisUnit.make(
              image,
              RedisInstances.anInstance().mode(mode).ordinal(ordinal).tlsPort(RedisUnit.TLS_PORT),
              new RedisPlugin(relay));
      units.add(unit);
      relays.put(unit, relay);
      forwarders.add(forwardRelayPort(unit.box(), port));
      unit.configure(Map.of());
      prepare.accept(unit);
      unit.lifecycle().initialize(unit.instance());
      unit.start();
    }
    loop =
        RedisEngine.replicates(mode) ? Optional.of(new RedisLoop(units, mode)) : Optional.empty();
    settle();
  }

  /** The relay runs in this JVM, but the server expects it on its own loopback address. */
  static Process forwardRelayPort(EngineBox box, int port) throws IOException {
    long container =
        ProcessHandle.allProcesses()
            .filter(process -> process.info().commandLine().orElse("").endsWith("sleep infinity"))
            .map(ProcessHandle::pid)
            .filter(pid -> mounts(pid).contains(box.root().toString()))
            .findFirst()
            .orElseThrow();
    return new ProcessBuilder(
            "nsenter",
            "--net",
            "--target",
            String.valueOf(container),
            "socat",
            "TCP-LISTEN:%d,bind=127.0.0.1,fork,reuseaddr,nodelay"
                .formatted(RedisEngine.IMPORT_RELAY_PORT),
            "TCP:%s:%d,nodelay".formatted(box.gateway(), port))
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  static void stopForwarder(Process forwarder) {
    forwarder.descendants().forEach(ProcessHandle::destroy);
    forwarder.destroy();
  }

  private static String mounts(long pid) {
    try {
      return Files.readString(Path.of("/proc/%d/mounts".formatted(pid)));
    } catch (IOException gone) {
      return "";
    }
  }

  List<RedisUnit> units() {
    return units;
  }

  RedisUnit source() {
    return loop.map(RedisLoop::source).orElse(units.getFirst());
  }

  RedisLoop loop() {
    return loop.orElseThrow();
  }

  void settle() {
    loop.ifPresent(RedisLoop::settle);
  }

  /** Ends the relay of a unit, as a restart of its agent does. */
  void restartAgent(RedisUnit unit) {
    relay(unit).close();
  }

  private ImportRelay relay(RedisUnit unit) {
    return Optional.ofNullable(relays.get(unit)).orElseThrow();
  }

  void until(BooleanSupplier condition) {
    await()
        .atMost(RedisUnit.PATIENCE)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> {
          loop.ifPresentOrElse(RedisLoop::turnOrRetry, () -> source().probe());
          return condition.getAsBoolean();
        });
  }

  /** Runs the action {@code import-STEP} on the source unit. */
  @SuppressWarnings("unchecked") // the caller passes the step's parameters
  <P extends Record> ActionResult run(String step, P parameters, Map<String, String> secret) {
    RedisUnit unit = source();
    var action =
        (AgentAction<P>)
            new PluginCapabilities(new RedisPlugin(relay(unit)), new IdleAgent(unit.accounts()))
                .actions().stream()
                    .filter(one -> one.descriptor().name().equals("import-" + step))
                    .findFirst()
                    .orElseThrow();
    var result =
        CompletableFuture.supplyAsync(
            () -> action.run(parameters, context(unit, secret)), Thread::startVirtualThread);
    until(result::isDone);
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Checks the status until the copy has ended, and returns the last one. */
  ActionResult awaitCopy(ImportParameters parameters, Map<String, String> secret) {
    ActionResult status;
    do {
      status = run("status", parameters, secret);
    } while ("copying".equals(status.values().get("state")));
    return status;
  }

  private ActionContext context(RedisUnit unit, Map<String, String> secret) {
    Instance own = unit.instance();
    var withPeers =
        new Instance(
            own.identity(),
            own.version(),
            own.mode(),
            own.limits(),
            own.layout(),
            own.settings(),
            own.ports(),
            units.stream().map(peer -> peer.instance().peers().getFirst()).toList());
    return new BenchContext(withPeers, unit.passwords(), unit.box()) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.ofNullable(secret.get(key)).map(Password::of);
      }
    };
  }

  @Override
  public void close() {
    forwarders.forEach(ImportingSet::stopForwarder);
    units.forEach(RedisUnit::close);
  }
}
