package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.InstalledPlugin;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.PluginZip;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Elasticsearch's plugin is upgraded while a client writes. */
@Tag("elasticsearch")
@Lengthy
class ElasticsearchSwapIT {
  private static final String NEW = PluginZip.NEWER;

  @Test
  void restartsNothingAndFailsNoWrite(@TempDir Path zips) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-swap")) {
      var set =
          new ElasticsearchSet(cluster, "search").apply(ElasticsearchSet.NEWEST, "cluster", 2);
      var plugin = new InstalledPlugin(cluster, ElasticsearchSet.ENGINE);
      plugin.offer(zips, NEW);
      set.awaitSettled(2);
      Map<String, Long> started = set.startTimes();
      var ledger = new ElasticsearchLedger(set.login());
      try (var writer = NumberedWriter.start(ledger, 20_000)) {
        plugin.want(NEW);
        plugin.awaitServing(NEW);
        for (String pod : started.keySet()) {
          cluster.await(
              pod + " has unloaded the old plugin",
              () ->
                  cluster
                      .client
                      .pods()
                      .inNamespace(cluster.namespace)
                      .withName(pod)
                      .getLog()
                      .contains("is unloaded"));
        }
        set.awaitSettled(2);
        set.awaitMoreWrites(writer);
        assertThat(writer.errors()).isEmpty();
        assertThat(set.startTimes()).isEqualTo(started);
        NumberedWriter.awaitRows(cluster, ledger, writer.stop());
      } finally {
        plugin.remove();
      }
    }
  }
}
