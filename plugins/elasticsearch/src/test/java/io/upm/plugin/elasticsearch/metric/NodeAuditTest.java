package io.upm.plugin.elasticsearch.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAuditTest {
  @ParameterizedTest
  @CsvSource({
    "85%,-1,149,true",
    "85%,-1,151,false",
    "0.85,-1,149,true",
    "85%,100GB,149,false",
    "200gb,-1,199,true",
    "500b,-1,1,false"
  })
  void comparesFreeSpaceWithAWatermark(
      String watermark, String headroom, long freeGiB, boolean exceeded) {
    String name = "cluster.routing.allocation.disk.watermark.low";
    assertThat(
            new DiskWatermarks(
                    Map.of(name, watermark, name + ".max_headroom", headroom),
                    1000L << 30,
                    freeGiB << 30)
                .advice()
                .isPresent())
        .isEqualTo(exceeded);
  }

  @ParameterizedTest
  @CsvSource({"85,false", "86,true"})
  void reportsAFullOldGeneration(int used, boolean reported) {
    assertThat(
            NodeAudit.heapPressure(
                    JsonValue.parse(
                        "{jvm: {mem: {pools: {old: {used_in_bytes: %d, max_in_bytes: 100}}}}}"
                            .formatted(used)))
                .isPresent())
        .isEqualTo(reported);
  }
}
