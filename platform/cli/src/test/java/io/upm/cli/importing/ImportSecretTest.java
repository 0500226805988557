package io.upm.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.UnitSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImportSecretTest {
  @Test
  void keepsThePasswordOutOfTheParameters() {
    var set = new UnitSet();
    set.setMetadata(
        new ObjectMetaBuilder().withName("orders").withNamespace("shop").withUid("1").build());

    var secret =
        ImportSecret.build(
            set,
            "orders-import",
            Map.of(
                "id",
                "a1",
                "host",
                "db",
                "port",
                "5433",
                "tls",
                "",
                "password",
                "hunter2",
                "ca.crt",
                "PEM"));

    assertThat(ImportSecret.parameters(secret))
        .hasToString("{\"id\":\"a1\",\"host\":\"db\",\"port\":5433,\"user\":\"\"}");
    assertThat(ImportSecret.value(secret, "password")).isEqualTo("hunter2");
  }
}
