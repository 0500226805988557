package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.HostStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that status reports what the agent observes in its container. It uses Elasticsearch, whose
 * stand-in lacks the S3 repository type.
 */
@Tag("side-by-side")
@Tag("elasticsearch")
class ObservedContainerIT {
  @Test
  void statusShowsTheRunningVersionAMissingProgramAndAnOomKill(@TempDir Path folder)
      throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-observed");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), folder)) {
      var set =
          new ElasticsearchSet(cluster, "search")
              .apply(
                  "9.5.0",
                  "cluster",
                  1,
                  "image: upm.local/elasticsearch:" + ElasticsearchSet.NEWEST);
      set.awaitSettled(1);
      set.awaitStatus(ElasticsearchSet.NEWEST + " running, 9.5.0 in the spec");

      backupsNameWhatTheImageLacks(set, store);
      assertThat(Cluster.at(cluster.find("UnitSet", set.name()).orElseThrow(), "status", "version"))
          .isEqualTo(ElasticsearchSet.NEWEST);
      oomKillIsReported(set);
    }
  }

  private static void backupsNameWhatTheImageLacks(ElasticsearchSet set, HostStore store) {
    Cluster cluster = set.cluster();
    store.declareUnencryptedIn(cluster);

    set.set("backup", Map.of("store", "s3"));

    set.awaitStatus("repository-s3, which spec.backup needs");
    cluster.await(
        "the first backup is refused",
        () ->
            cluster.list("Backup").stream()
                .anyMatch(backup ->
                    String.valueOf(Cluster.at(backup, "status", "message"))
                        .contains("which the action snapshot needs")));
    cluster.edit("UnitSet", set.name(), spec -> spec.remove("backup"));
    set.awaitSettled(1);
  }

  private static void oomKillIsReported(ElasticsearchSet set) {
    Cluster cluster = set.cluster();
    // tail keeps a whole line in memory, and this one is longer than the container's limit. It runs
    // in the background, because the kernel may reclaim memory for minutes.
    cluster.exec(
        "search-0",
        ElasticsearchSet.ENGINE,
        "sh",
        "-c",
        "(head -c 2G /dev/zero | tail) </dev/null >/dev/null 2>&1 &");

    set.awaitStatus("Warning: Unit search-0 ran out of memory");
    assertThat(cluster.client.v1().events().inNamespace(cluster.namespace).list().getItems())
        .anyMatch(
            event -> "OutOfMemory".equals(event.getReason()) && "Warning".equals(event.getType()));
  }
}
