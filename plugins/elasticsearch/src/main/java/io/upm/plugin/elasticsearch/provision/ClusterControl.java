package io.upm.plugin.elasticsearch.provision;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses a declaration that would let a user move shards, change the voting nodes, or make itself
 * a superuser. A user keeps what the administrator or UPM 0.3.0 has already granted.
 *
 * @param expand returns the action patterns that a cluster privilege stands for
 * @param privilegesOfRole returns a role's cluster privileges; none if it doesn't exist
 */
record ClusterControl(
    Function<String, Stream<String>> expand, Function<String, List<String>> privilegesOfRole) {
  private static final List<String> ACTIONS =
      List.of(
          "cluster:admin/settings/update",
          "cluster:admin/reroute",
          "cluster:admin/voting_config/add_exclusions",
          "cluster:admin/voting_config/clear_exclusions",
          "cluster:admin/shutdown/create",
          "cluster:admin/decommission/awareness/put",
          "cluster:admin/xpack/security/user/put",
          "cluster:admin/xpack/security/user/change_password",
          "cluster:admin/xpack/security/role/put",
          "cluster:admin/xpack/security/role/bulk_put",
          "restapi:admin/internalusers",
          "restapi:admin/roles",
          "restapi:admin/rolesmapping",
          "restapi:admin/actiongroups");

  /** Returns the rules of Elasticsearch, where an action's name also covers longer names. */
  static ClusterControl ofElasticsearch(Function<String, JsonValue> roles) {
    return new ClusterControl(
        privilege ->
            switch (privilege) {
              case "all" -> Stream.of("cluster:*");
              case "manage" ->
                  ACTIONS.stream().filter(action -> action.matches("cluster:(?!.*/security/).*"));
              case "manage_security" -> Stream.of("cluster:admin/xpack/security/*");
              default -> Stream.of(privilege.toLowerCase(Locale.ROOT) + "*");
            },
        name -> {
          JsonValue role = roles.apply(name);
          return role.texts("run_as").isEmpty() ? role.texts("cluster") : List.of("all");
        });
  }

  /** Returns the rules of OpenSearch, where one role opens the security API by its name. */
  static ClusterControl ofOpenSearch(JsonValue actionGroups, Function<String, JsonValue> roles) {
    return new ClusterControl(
        privilege -> expandGroup(actionGroups, privilege, new HashSet<>()).stream(),
        name ->
            name.equals("security_rest_api_access")
                ? List.of("restapi:*")
                : roles.apply(name).texts("cluster_permissions"));
  }

  private static Set<String> expandGroup(JsonValue groups, String name, Set<String> found) {
    if (found.add(name)) {
      groups.texts(name, "allowed_actions").forEach(member -> expandGroup(groups, member, found));
    }
    return found;
  }

  /** Reads a user or role from the security API, which may not have it. */
  static JsonValue read(RestApi api, String path, String name) {
    RestResponse response = api.send("GET", path + RestApi.encodeSegment(name));
    return response.isNotFound() ? JsonValue.MISSING : response.requireSuccess().at(name);
  }

  /**
   * Checks a declaration.
   *
   * @param currentRoles the roles that the user has on the server
   * @throws PluginException of kind USER if it would gain one of the actions
   */
  void refuseGain(ElasticsearchUser user, List<String> currentRoles) {
    List<String> held =
        actions(currentRoles.stream().map(privilegesOfRole).flatMap(List::stream).toList());
    for (String privilege : user.clusterPrivileges()) {
      requireHeld("spec.grants.privileges", privilege, actions(List.of(privilege)), held);
    }
    for (String role : user.additionalRoles()) {
      requireHeld("spec.options.roles", role, actions(privilegesOfRole.apply(role)), held);
    }
  }

  private static void requireHeld(
      String field, String value, List<String> actions, List<String> held) {
    if (!held.containsAll(actions)) {
      throw PluginException.user(
          new Problem(
                  field,
                  value,
                  "one that can't change the cluster's settings, shard allocation or users. If the user needs that, give it such a role as the administrator first")
              .sentence());
    }
  }

  private List<String> actions(List<String> privileges) {
    List<String> patterns = privileges.stream().flatMap(expand).toList();
    return ACTIONS.stream()
        .filter(action -> patterns.stream().anyMatch(pattern -> mayMatch(pattern, action)))
        .toList();
  }

  /** A regular expression, which starts with a slash, is assumed to match. */
  private static boolean mayMatch(String pattern, String action) {
    String wildcards = pattern.replace("\\", "").replaceAll("\\*+", "*");
    return pattern.startsWith("/")
        || action.matches(
            Pattern.quote(wildcards).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
  }
}
