package io.upm.acceptance.node.elasticsearch;

import io.upm.acceptance.node.support.FirstWrite;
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
}
