package io.upm.plugin.zookeeper.config;

import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The parameters that new sets get, and that older ones may adopt. */
public final class ZookeeperRevisedDefaults {
  public static final String REQUIRE_LOGIN = "RequireLogin";

  private ZookeeperRevisedDefaults() {}

  public static List<RevisedDefault> all() {
    return List.of(
        new RevisedDefault(
                REQUIRE_LOGIN,
                "Clients without a SASL login are refused. ZooKeeper doesn't report who has logged in, so check every connected client.",
                Map.of("require_sasl", "true"))
            .preventing("A client without a login can read, change and delete znodes."),
        new RevisedDefault(
                "QuorumTls",
                "Members connect to each other with TLS. A running ensemble needs two rolling restarts for that.",
                Map.of(ZookeeperConfig.QUORUM_TLS, "prefer"))
            .preventing("All znodes cross the network between the members unencrypted.")
            .inModes(ZookeeperEngine.ENSEMBLE)
            .withCertificate(),
        new RevisedDefault(
            "HideClientList",
            "The four-letter command stat, which lists the clients' addresses without a login, is refused.",
            Map.of("four_letter_words", "isro,ruok")));
  }
}
