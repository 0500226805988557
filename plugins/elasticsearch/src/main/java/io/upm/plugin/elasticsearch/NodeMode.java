package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.Mode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The modes of a UnitSet, in the order in which Elastic's manual upgrades them. */
public enum NodeMode {
  DATA_COLD("data_cold", "Data nodes of the cold tier."),
  DATA_WARM("data_warm", "Data nodes of the warm tier."),
  DATA_HOT(
      "data_hot,data_content,ingest,remote_cluster_client",
      "Data nodes of the hot and content tiers."),
  DATA("data,ingest,remote_cluster_client", "Data nodes of all tiers."),
  COORDINATE("remote_cluster_client", "Coordinating nodes, which hold no data."),
  CLUSTER("", "Nodes with all roles."),
  MASTER("master", "Dedicated master-eligible nodes."),
  STANDALONE("", "One node with all roles, which can become a cluster later.");

  private final String roles;
  private final String description;

  NodeMode(String roles, String description) {
    this.roles = roles;
    this.description = description;
  }

  public static NodeMode of(String mode) {
    return Stream.of(values())
        .filter(one -> one.text().equals(mode))
        .findFirst()
        .orElse(STANDALONE);
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isMasterEligible() {
    return this == CLUSTER || this == MASTER || this == STANDALONE;
  }

  /** Returns the data tier, such as {@code warm}, if the mode is named after one. */
  public Optional<String> tier() {
    return text().startsWith("data_") ? Optional.of(text().replace("data_", "")) : Optional.empty();
  }

  /**
   * Returns the value of {@code node.roles}, or empty for the server's default. OpenSearch has no
   * roles for data tiers.
   */
  public Optional<String> roles(Distribution distribution) {
    String own = distribution == Distribution.OPENSEARCH && tier().isPresent() ? DATA.roles : roles;
    return Optional.of(own.replace("master", distribution.masterRole()))
        .filter(text -> !text.isEmpty());
  }

  public int upgradeOrder() {
    return List.of(values()).indexOf(this);
  }

  Mode describe() {
    return new Mode(text(), 1, this == STANDALONE ? "" : ElasticsearchEngine.KIND, description);
  }
}
