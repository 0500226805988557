package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FirstWrite;
import io.upm.acceptance.node.support.Tool;
import io.upm.plugin.elasticsearch.ElasticsearchPlugin;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("elasticsearch")
class ElasticsearchFirstWriteIT extends FirstWrite {
  ElasticsearchFirstWriteIT() {
    super(
        "elasticsearch",
        new Statements(
            "PUT /notes/_doc/1\n{\"text\": \"%s\"}".formatted(VALUE),
            "GET /notes/_doc/1",
            "GET /missing\nGET /",
            "> "));
  }

  /** The volume is a folder on a disk that may be above the watermarks. */
  @Override
  public List<String> createOptions() {
    return List.of("--parameter", "cluster.routing.allocation.disk.threshold_enabled=OFF");
  }

  /** A self-test that went on without replicas would stop the only copy of a shard. */
  @Override
  public void afterFirstWrite(Cluster cluster, Tool upm) {
    String withoutReplicas =
        """
        PUT /_cluster/settings
        {"persistent": {"cluster.routing.allocation.enable": "primaries"}}
        """;
    upm.connect(withoutReplicas, SET).expect(0);

    Tool.Result setup =
        upm.connect(new ElasticsearchPlugin().selfTest().orElseThrow().setup(), SET);

    assertThat(setup.expect(1).out()).contains("yellow", "unassigned_shards");
  }
}
