package io.upm.plugin.elasticsearch.provision;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterControlTest {
  private static final JsonValue ROLES =
      JsonValue.parse("{'operator': {'cluster': ['manage']}, 'proxy': {'run_as': ['*']}}");
  private static final ClusterControl ELASTICSEARCH = ClusterControl.ofElasticsearch(ROLES::at);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALL",
        " manage",
        "manage-security",
        "cluster:*",
        "cluster:admin",
        "cluster:*/rer?ute"
      })
  void refusesControlInEverySpelling(String privilege) {
    assertThatThrownBy(() -> ELASTICSEARCH.refuseGain(user(privilege, ""), List.of()))
        .hasMessageContaining("spec.grants.privileges");
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor", "manage_ilm", "manage_index_templates", "cluster:monitor/*"})
  void acceptsWhatApplicationsNeed(String privilege) {
    ELASTICSEARCH.refuseGain(user(privilege, "viewer"), List.of());
  }

  @Test
  void aUserKeepsWhatItHasAndGainsNoMore() {
    ELASTICSEARCH.refuseGain(user("manage", "operator"), List.of("operator"));

    assertThatThrownBy(() -> ELASTICSEARCH.refuseGain(user("manage", "proxy"), List.of("operator")))
        .hasMessageContainingAll("spec.options.roles", "proxy");
  }

  @Test
  void followsNestedActionGroups() {
    var groups =
        JsonValue.parse(
            "{'outer': {'allowed_actions': ['inner']}, 'inner': {'allowed_actions': ['outer', 'cluster:*']}}");
    ClusterControl openSearch = ClusterControl.ofOpenSearch(groups, ROLES::at);

    openSearch.refuseGain(user("cluster_monitor", ""), List.of());
    assertThatThrownBy(() -> openSearch.refuseGain(user("outer", ""), List.of()))
        .hasMessageContaining("outer");
  }

  private static ElasticsearchUser user(String privilege, String roles) {
    return new ElasticsearchUser(
        "shop",
        "key",
        List.of(new ElasticsearchUser.IndexGrant("cluster:", List.of(privilege))),
        new ElasticsearchUser.RoleOptions(roles),
        null);
  }
}
