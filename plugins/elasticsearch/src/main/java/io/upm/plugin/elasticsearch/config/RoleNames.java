package io.upm.plugin.elasticsearch.config;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the parameter {@code node.roles}. */
final class RoleNames {
  /** Only Elasticsearch's roles are checked, because OpenSearch also accepts custom roles. */
  private static final List<String> ELASTICSEARCH_ROLES =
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

  /** Returns what is allowed instead, or empty if the roles are valid for the unit. */
  static Optional<String> refusal(String value, Instance instance) {
    List<String> roles =
        Stream.of(value.split("\\W+", -1)).filter(role -> !role.isEmpty()).toList();
    NodeMode mode = NodeMode.of(instance.mode());
    String master = Distribution.of(instance.version()).masterRole();
    if (!Distribution.isOpenSearch(instance) && !ELASTICSEARCH_ROLES.containsAll(roles)) {
      return Optional.of("a list of " + String.join(", ", ELASTICSEARCH_ROLES));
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
