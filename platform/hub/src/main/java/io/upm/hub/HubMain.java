package io.upm.hub;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the hub until the process is terminated, or a command of {@link HubMaintenance}. */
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
    if (arguments.length > 0) {
      // Standard output is for the backup, so the log must not get there.
      PrintStream output = System.out;
      System.setOut(System.err);
      System.exit(
          new HubMaintenance(settings.store(), System.err::println)
              .run(List.of(arguments), System.in, output));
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
      hub.awaitRestore();
      LOG.warn("The hub's data were restored from a backup. The hub stops, to be started again.");
      System.exit(0);
    } catch (RuntimeException e) {
      LOG.error("The hub could not start: {}", e.getMessage(), e);
      System.exit(1);
    }
  }
}
