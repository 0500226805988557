package io.upm.spi.metric;

import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;

/**
 * The metrics that a plugin reads from its engine. The agent serves them with its own, in the
 * Prometheus text format. It is called at each scrape, never twice at a time for one instance, but
 * concurrently with the methods of {@link io.upm.spi.instance.EngineLifecycle}.
 */
public interface EngineMetrics {
  /**
   * Returns every possible family, for any version of the engine. Every call must return the same
   * value.
   */
  List<MetricFamily> families();

  /**
   * Queries the engine. Metrics that this engine doesn't have are omitted, and no two samples may
   * have the same family and labels. Names and labels must not contain user data, such as a
   * statement or a password.
   *
   * @param limit the timeout, after which the caller stops waiting and the thread is interrupted
   * @throws io.upm.spi.PluginException of kind TRANSIENT if the engine can't be queried
   */
  List<MetricSample> collect(Instance instance, Duration limit);

  /**
   * Returns the latest samples of the metrics that the user has defined, without waiting for the
   * engine. Their families need no declaration, and their names start with {@code custom_}.
   */
  default List<MetricSample> custom() {
    return List.of();
  }
}
