package io.upm.plugin.elasticsearch.config;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the parameter {@code node.roles}. Pure. */
final class RoleNames {
  /** OpenSearch also accepts roles that users invent. */
  private static final List<String> OF_ELASTICSEARCH =
      List.of(
          "master",
          "voting_only",
          "data",
          "data_content",
          "data_hot",
          "data_warm",
          "data_cold",
          "data_frozen",
          "ingest",
          "ml",
          "remote_cluster_client",
          "transform");

  private RoleNames() {}

  /** Returns what is allowed instead; empty if the roles fit the unit. */
  static Optional<String> refusal(String value, Instance instance) {
    List<String> roles =
        Stream.of(value.split("\\W+", -1)).filter(role -> !role.isEmpty()).toList();
    NodeMode mode = NodeMode.of(instance.mode());
    String master = Distribution.of(instance.version()).masterRole();
    if (!Distribution.isOpenSearch(instance) && !OF_ELASTICSEARCH.containsAll(roles)) {
      return Optional.of("a list of " + String.join(", ", OF_ELASTICSEARCH));
    }
    if (roles.contains(master) != mode.isMasterEligible()) {
      return Optional.of(
          "a list %s %s, because the mode is %s"
              .formatted(mode.isMasterEligible() ? "with" : "without", master, mode.text()));
    }
    return roles.contains("voting_only")
            && ElasticsearchEngine.clusterName(instance).equals(instance.identity().set())
        ? Optional.of(
            "a list without voting_only, because this UnitSet bootstraps the cluster; put voting-only nodes into a UnitSet that joins it")
        : Optional.empty();
  }
}
