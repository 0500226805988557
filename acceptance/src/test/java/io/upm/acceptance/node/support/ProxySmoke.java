package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.docs.NamedMetrics;
import org.junit.jupiter.api.Test;

/** The smoke test of a proxy: one field creates it, and clients don't notice a switchover. */
public abstract class ProxySmoke {
  public abstract ProxiedSet.Kind kind();

  @Test
  public void aSwitchoverFailsNoStatement() throws Exception {
    try (ProxiedSet set =
            ProxiedSet.create(
                kind(),
                "smoke",
                manifest ->
                    manifest
                        .replace("units: 3", "units: 2")
                        .replace("proxy: {", "proxy: {units: 1, "));
        var clients = new KeptClients(set)) {
      assertThat(set.tool.status(set.name, "--wait", "1m").expect(0).out())
          .contains(set.name + "-1", set.proxy + "-0", set.proxy + "-svc");
      String before = set.primary();
      set.switchOver();
      assertThat(clients.awaitWrites().errors()).isEmpty();
      assertThat(set.primary()).isNotEqualTo(before);
      clients.verifyRows();
      assertThat(set.metrics(set.proxy + "-0"))
          .contains(
              NamedMetrics.named().stream()
                  .filter(name -> name.startsWith(kind().engine))
                  .toList());
    }
  }
}
