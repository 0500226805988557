package io.upm.example.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.TestUnit;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The contract of backups. It needs Docker and {@code -Dupm.engine.image=upm.local/etcd:3.6.5}. */
class EtcdCapabilitiesTest extends CapabilityContracts implements Workload {
  EtcdCapabilitiesTest() {
    super(EtcdPlugin::new);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(this);
  }

  @Override
  public void write(TestUnit unit, int number) throws IOException {
    String key = Base64.getEncoder().encodeToString(Integer.toString(number).getBytes(UTF_8));
    EtcdFiles.api(unit.instance()).post("/v3/kv/put", Map.of("key", key, "value", key));
  }

  @Override
  public List<Integer> read(TestUnit unit) throws IOException {
    return EtcdFiles.api(unit.instance())
        .post("/v3/kv/range", Map.of("key", "AA==", "range_end", "AA=="))
        .path("kvs")
        .valueStream()
        .map(pair -> new String(Base64.getDecoder().decode(pair.path("key").asText()), UTF_8))
        .map(Integer::valueOf)
        .toList();
  }
}
