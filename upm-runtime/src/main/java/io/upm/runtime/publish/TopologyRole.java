package io.upm.runtime.publish;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps the rules of the ClusterRole that lets the hub's operators patch topology objects. The
 * chart creates it without rules, because only plugins know their kinds.
 */
final class TopologyRole {
  static final String NAME = "upm-hub-topologies";

  private final KubernetesClient client;

  TopologyRole(KubernetesClient client) {
    this.client = client;
  }

  /** Does nothing if the role doesn't exist, as in an installation without the hub. */
  void sync(List<EngineSpec> engines) {
    var resource = client.rbac().clusterRoles().withName(NAME);
    ClusterRole live = resource.get();
    List<PolicyRule> rules = rules(engines);
    if (live != null && !rules.equals(Objects.requireNonNullElse(live.getRules(), List.of()))) {
      resource.patch(
          PatchContext.of(PatchType.JSON_MERGE),
          client.getKubernetesSerialization().asJson(Map.of("rules", rules)));
    }
  }

  /** Only the active version of a plugin decides which kinds are served. */
  static List<PolicyRule> rules(List<EngineSpec> engines) {
    List<String> kinds =
        engines.stream()
            .filter(engine -> engine.plugin().active())
            .flatMap(engine -> engine.topologies().stream())
            .map(EngineSpec.Topology::plural)
            .distinct()
            .sorted()
            .toList();
    return kinds.isEmpty()
        ? List.of()
        : List.of(
            new PolicyRuleBuilder()
                .withApiGroups(Names.GROUP)
                .withResources(kinds)
                .withVerbs("get", "patch")
                .build());
  }
}
