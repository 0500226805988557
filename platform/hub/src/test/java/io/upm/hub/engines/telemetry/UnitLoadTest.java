package io.upm.hub.engines.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.HubJson;
import io.upm.link.gateway.ObjectFacts;
import java.io.IOException;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnitLoadTest {
  private static final String POD =
      """
      {"metadata": {"name": "a-0"}, "spec": {
        "volumes": [{"name": "log", "persistentVolumeClaim": {}}, {"name": "data", "persistentVolumeClaim": {}}, {"name": "certificate"}],
        "containers": [{"name": "sidecar", "resources": {"limits": {"cpu": "9"}}},
          {"name": "my-db", "resources": {"requests": {"cpu": "100m"}, "limits": {"cpu": 2}}}]}}
      """;

  private static UnitLoad read(String page, int second, UnitLoad... previous) throws IOException {
    return UnitLoad.of(
        HubJson.MAPPER.readTree(POD),
        ObjectFacts.set(
            HubJson.object()
                .set("spec", HubJson.object().put("type", "my-db").put("storageSize", "1Ki"))),
        page,
        Instant.ofEpochSecond(second),
        Stream.of(previous).findFirst());
  }

  @Test
  void theCpuNeedsTwoReadingsOfTheSameContainer() throws IOException {
    UnitLoad first = read("upm_container_cpu_seconds_total 100", 0);

    assertThat(first.awaitsRate()).isTrue();
    assertThat(read("upm_container_cpu_seconds_total 105", 10, first).cpu())
        .isEqualTo(new UnitLoad.Usage("a-0", 0.5, 2.0, 0.1));
    assertThat(read("upm_container_cpu_seconds_total 1", 10, first).cpu()).isNull();
  }

  @Test
  void addsUpConnectionsAndTakesTheFullestPvc() throws IOException {
    UnitLoad load =
        read(
            """
            my_db_sessions{state="idle"} 3
            my_db_sessions{state="active"} 4
            my_db_blocked_sessions 2
            my_db_max_connections 100
            upm_volume_size_bytes{volume="log"} 9000
            upm_volume_available_bytes{volume="log"} 5000
            upm_volume_size_bytes{volume="data"} 1000
            upm_volume_available_bytes{volume="data"} 100
            upm_volume_size_bytes{volume="certificate"} 10
            upm_volume_available_bytes{volume="certificate"} 0
            """,
            0);

    assertThat(load.connections()).isEqualTo(new UnitLoad.Usage("a-0", 7, 100.0, null));
    assertThat(load.storage()).isEqualTo(new UnitLoad.Usage("a-0", 900, 1000.0, 1024.0));
  }

  @Test
  void whatIsNotReportedIsUnknownAndNotZero() throws IOException {
    assertThat(read("my_db_max_connections 100\nupm_container_memory_bytes NaN", 0))
        .hasAllNullFieldsOrPropertiesExcept("time");
  }
}
