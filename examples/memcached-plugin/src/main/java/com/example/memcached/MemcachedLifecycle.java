package com.example.memcached;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.metric.MetricTable;
import io.upm.spi.PluginException;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Starts, stops and probes the server. */
final class MemcachedLifecycle implements EngineLifecycle {
  private static final MetricTable METRICS = MetricTable.read(MemcachedLifecycle.class);
  private static final int TIMEOUT_MILLIS = 1000;

  static int port(Instance instance) {
    return instance.ports().getOrDefault(MemcachedPlugin.PORT.name(), MemcachedPlugin.PORT.number());
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(directory(instance));
  }

  @Override
  public void initialize(Instance instance) {
    FileWork.run("the folder can't be created", () -> Files.createDirectories(directory(instance)));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    String file = instance.layout().config().resolve(MemcachedConfig.FILE).toString();
    return new ProcessSpec(
        List.of("sh", "-c", "exec memcached $(cat \"$0\")", file), Map.of(), directory(instance));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    try {
      Map<String, String> stats = readStats(instance);
      Map<String, String> facts = Map.of(Health.RUNNING_VERSION, stats.get("version"));
      return Long.parseLong(stats.get("accepting_conns")) == 0
          ? Health.notReady("memcached accepts no connections")
          : new Health(true, true, "", "", facts, Map.of());
    } catch (PluginException e) {
      return Health.down(e.getMessage());
    }
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(
        new EngineMetrics() {
          @Override
          public List<MetricFamily> families() {
            return METRICS.families();
          }

          @Override
          public List<MetricSample> collect(Instance instance, Duration limit) {
            return METRICS.samples("stats", readStats(instance));
          }
        });
  }

  private static Path directory(Instance instance) {
    return instance.layout().data().resolve("cache");
  }

  private static Map<String, String> readStats(Instance instance) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress("127.0.0.1", port(instance)), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write("stats\r\n".getBytes(UTF_8));
      var reply = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      var stats = new TreeMap<String, String>();
      for (String line = reply.readLine(); !"END".equals(line); line = reply.readLine()) {
        if (line == null || !line.startsWith("STAT ")) {
          throw new IOException("unexpected reply " + line);
        }
        String[] words = line.split(" ", 3);
        stats.put(words[1], words[2]);
      }
      return stats;
    } catch (IOException e) {
      throw PluginException.retryable("memcached doesn't answer: " + e.getMessage(), e);
    }
  }
}
