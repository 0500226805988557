package io.upm.runtime.topology;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WithdrawnPodsIT {
  private static final Duration SOON = Duration.ofSeconds(60);

  @Test
  void aUnitHasARunningPodOnceAContainerWasStartedAndUntilThePodIsGone() throws Exception {
    try (ApiServer api = ApiServer.open();
        var caches =
            new ClusterCaches(api.client(), new ClusterCaches.Listener(unit -> {}, child -> {}))) {
      api.unit("db-0");
      var pod = api.client().pods().inNamespace(api.namespace()).withName("db-0");
      caches.start();
      awaitRunning(caches, api, true);

      api.phase("db-0", "Pending");
      awaitRunning(caches, api, false);

      // The Pod stays Pending because another container can't start, but the engine is running.
      pod.subresource("status")
          .patch(
              """
              {"status": {"containerStatuses": [{"name": "toy", "image": "toy", "imageID": "",
                "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}
              """);
      awaitRunning(caches, api, true);

      pod.delete();
      awaitRunning(caches, api, false);
    }
  }

  private static void awaitRunning(ClusterCaches caches, ApiServer api, boolean runs) {
    await().atMost(SOON).until(() -> caches.hasRunningPod(api.namespace(), "db-0") == runs);
  }
}
