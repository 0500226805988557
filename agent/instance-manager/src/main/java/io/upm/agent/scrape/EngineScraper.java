package io.upm.agent.scrape;

import io.upm.agent.plugin.EngineTarget;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricSample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the engine's metrics through its plugin at each scrape. A hung engine does not block the
 * scrape.
 */
public final class EngineScraper {
  private static final Logger LOG = LoggerFactory.getLogger(EngineScraper.class);

  /** The timeout that is passed to the plugin. */
  private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(3);

  /** Shorter than the default scrape timeout of Prometheus, ten seconds. */
  private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(4);

  private final Supplier<Optional<EngineTarget>> running;
  private final SharedCall<Optional<List<MetricSample>>> call =
      new SharedCall<>("metrics", this::collectFromEngine, SCRAPE_TIMEOUT);
  private volatile String lastProblem = "";

  /**
   * @param running supplies the engine while it is running
   */
  public EngineScraper(Supplier<Optional<EngineTarget>> running) {
    this.running = running;
  }

  /**
   * Returns the current metrics, or empty if there is no running engine or its plugin has no
   * metrics.
   */
  public Optional<EngineScrape> scrape() {
    long begin = System.nanoTime();
    try {
      Optional<List<MetricSample>> found = call.get();
      logIfChanged("");
      return found.map(samples -> new EngineScrape(true, secondsSince(begin), samples));
    } catch (TimeoutException e) {
      logIfChanged(String.valueOf(e.getMessage()));
    } catch (ExecutionException e) {
      // A plugin that was just replaced is not a problem. The next scrape calls the new one.
      if (!(e.getCause() instanceof PluginDrainedException)) {
        logIfChanged(String.valueOf(e.getCause()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.of(new EngineScrape(false, secondsSince(begin), List.of()));
  }

  private Optional<List<MetricSample>> collectFromEngine() {
    Optional<EngineTarget> current = running.get();
    if (current.isEmpty()) {
      return Optional.empty();
    }
    EngineTarget target = current.get();
    return target
        .plugin()
        .lifecycle()
        .call("metrics", lifecycle -> lifecycle.metrics().map(metrics -> collect(metrics, target)));
  }

  private static List<MetricSample> collect(EngineMetrics metrics, EngineTarget target) {
    List<MetricSample> custom = metrics.custom();
    return Stream.of(
            SampleRules.validateAndSort(
                metrics.families(), metrics.collect(target.instance(), PLUGIN_TIMEOUT)),
            SampleRules.validateAndSort(
                custom.stream().map(MetricSample::family).distinct().toList(), custom))
        .flatMap(List::stream)
        .toList();
  }

  /** Logs a problem once, not at every scrape. */
  private void logIfChanged(String problem) {
    if (!problem.equals(lastProblem)) {
      lastProblem = problem;
      if (problem.isEmpty()) {
        LOG.info("the engine's metrics can be read again");
      } else {
        LOG.warn("cannot read the engine's metrics: {}", problem);
      }
    }
  }

  private static double secondsSince(long begin) {
    return (System.nanoTime() - begin) / 1e9;
  }
}
