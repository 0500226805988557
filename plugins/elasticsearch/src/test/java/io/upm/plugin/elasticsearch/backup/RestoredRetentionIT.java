package io.upm.plugin.elasticsearch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.ContainerNode;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.testkit.engine.LocalImages;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The images here have neither lifecycles nor the S3 module. So this uses a folder as the
 * repository, and checks the date from which lifecycles measure an index's age.
 */
class RestoredRetentionIT {
  private static final String DATE = "index.lifecycle.origination_date";
  private static final String SNAPSHOT = "/_snapshot/folder/first";

  @Test
  void aRestoredIndexIsAsOldAsItsRestore() throws Exception {
    String image = new LocalImages("elasticsearch").all().getLast();
    try (var node = new ContainerNode(image, 1L << 30)) {
      node.start();
      RestApi api = node.awaitApi();
      api.put("/_snapshot/folder", Map.of("type", "fs", "settings", Map.of("location", "all")));
      api.put("/old", Map.of("settings", Map.of(DATE, 1)));
      api.put(SNAPSHOT + "?wait_for_completion=true", TakeSnapshot.REQUEST);
      api.deleteIfExists("/old");
      var retention = new RestoredRetention(api, LocalImages.version(image));
      Instant now = Instant.now();

      api.send(
              "POST",
              SNAPSHOT + "/_restore?wait_for_completion=true",
              retention.startAt(now, Map.of("indices", "old")))
          .requireSuccess();
      retention.leaveWriteIndicesToTheirRollover(List.of("old"));

      assertThat(api.get("/old/_settings?flat_settings=true").text("old", "settings", DATE))
          .isEqualTo(String.valueOf(now.toEpochMilli()));
    }
  }
}
