package io.upm.hub;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the hub until the process is terminated. */
public final class HubMain {
  private static final Logger LOG = LoggerFactory.getLogger(HubMain.class);

  private HubMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    long begin = System.nanoTime();
    HubSettings settings;
    try {
      settings = HubSettings.from(System.getenv());
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
      return;
    }
    try {
      Hub hub = Hub.start(settings, ClusterFeatures::start);
      Runtime.getRuntime().addShutdownHook(new Thread(hub::close, "shutdown"));
      LOG.info(
          "The hub {} has started in {} ms. It listens on port {}, and on admin port {}.",
          Hub.version(),
          Duration.ofNanos(System.nanoTime() - begin).toMillis(),
          hub.port(),
          hub.adminPort());
    } catch (RuntimeException e) {
      LOG.error("The hub could not start: {}", e.getMessage(), e);
      System.exit(1);
    }
    Thread.currentThread().join();
  }
}
