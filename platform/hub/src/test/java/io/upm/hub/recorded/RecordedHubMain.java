package io.upm.hub.recorded;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs a hub on the recorded cluster for work on the console. Run it in {@code upm-hub}, with
 * {@code UPM_CONTROL_PLANE} set. Several such hubs can share one control plane.
 *
 * <p>{@code serve FOLDER} keeps its store in an empty folder, serves {@code console/dist}, and
 * prints the variables for the browser tests. {@code reset} reloads the objects.
 */
public final class RecordedHubMain {
  private RecordedHubMain() {}

  public static void main(String[] arguments) throws Exception {
    try (RecordedCluster cluster = RecordedCluster.share()) {
      if (arguments[0].equals("reset")) {
        cluster.install();
        cluster.revoke(Predicate.not(RecordedHub::isStandardGrant));
        return;
      }
      var settings = Map.of("UPM_HUB_CONSOLE_DIRECTORY", "console/dist");
      try (var hub = RecordedHub.start(cluster, Path.of(arguments[1]), cluster.url(), settings);
          var link = BrowserTestLink.start(hub, Path.of(arguments[1]))) {
        System.out.println(
            link.browserTestVariables().entrySet().stream()
                .map(Object::toString)
                .sorted()
                .collect(Collectors.joining(" ", "export ", "")));
        new CountDownLatch(1).await();
      }
    }
  }
}
