package io.upm.plugin.proxysql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.proxy.BackendCaFile;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxysqlBackendCaTest {
  private static final String CA = "mysql-ssl_p2s_ca";

  @Test
  void followsTheStoredCasUnlessTheUserChoseOthers(@TempDir Path data) {
    var instance =
        new Instance(
            new Instance.Identity("shop", "a", "a-0", 0, "a-0"),
            EngineVersion.parse("3.0.2"),
            "",
            new Limits(1, 0),
            new Layout(data, data, data, Map.of()),
            Map.of(),
            Map.of(),
            List.of());
    var stored = new BackendCaFile(instance);
    stored.handle(Map.of("backendCas", "AAAA"));
    Map<String, String> first = ProxysqlBackendCa.changes(instance, Map.of(CA, ""));

    assertThat(Path.of(first.getOrDefault(CA, ""))).content().contains("\nAAAA\n");
    assertThat(List.of(first, Map.of(CA, "/own.crt"), Map.of(CA + "path", "/own")))
        .allMatch(variables -> ProxysqlBackendCa.changes(instance, variables).isEmpty());
    stored.handle(Map.of("backendCas", "AAAA,BBBB"));
    assertThat(ProxysqlBackendCa.changes(instance, first)).containsKey(CA).isNotEqualTo(first);
    stored.handle(Map.of("backendCas", ""));
    assertThat(ProxysqlBackendCa.changes(instance, first)).containsEntry(CA, "");
  }
}
