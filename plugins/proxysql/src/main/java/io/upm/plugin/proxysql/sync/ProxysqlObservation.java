package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.proxy.BackendTrust;
import io.upm.plugin.kit.proxy.ProxyReports;
import io.upm.plugin.kit.proxy.ProxySteps;
import io.upm.plugin.kit.proxy.ProxyTarget;
import io.upm.spi.Password;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One observation of a ProxysqlSync, and what follows from it. Routing comes first, because clients
 * may be waiting for it. Pure.
 *
 * @param withOutdatedCa the proxies that lack the database's current CAs
 * @param accounts the primary's accounts; empty if it wasn't asked or didn't answer, and then no
 *     user is removed
 * @param followedPasswords see {@link UserPlan#followed}
 * @param problem why the accounts can't be read, if the user has to act
 */
record ProxysqlObservation(
    ProxysqlSyncSpec spec,
    Reading<FollowedTopology> database,
    Map<String, Reading<Proxy>> proxies,
    List<String> withOutdatedCa,
    Optional<List<MysqlAccount>> accounts,
    Map<String, List<Password>> followedPasswords,
    Optional<String> problem) {
  static final String SYNC_USERS = "sync-users";
  static final String SET_VERSION = "set-server-version";

  private static final Set<String> DEFAULT_VERSIONS = Set.of("5.5.30", "8.0.11");

  record Proxy(ServerTable servers, UserTable users) {}

  Decision decide() {
    if (database.value().isEmpty()) {
      return ProxyReports.awaitDatabase(spec.mysqlReplication());
    }
    FollowedTopology roles = database.value().get();
    List<String> misrouted = select(proxy -> !servers(proxy).statements().isEmpty());
    if (!misrouted.isEmpty()) {
      return servers(
              Objects.requireNonNull(proxies.get(misrouted.getFirst())).value().orElseThrow())
          .change()
          .step(roles, misrouted);
    }
    if (!withOutdatedCa.isEmpty()) {
      return BackendTrust.step(withOutdatedCa);
    }
    List<String> unversioned =
        select(proxy ->
            accounts.isPresent()
                && (version(roles).isPresent() || ProxyTarget.isStandby(roles))
                && DEFAULT_VERSIONS.contains(proxy.users().serverVersion()));
    if (!unversioned.isEmpty()) {
      return ProxySteps.of(SET_VERSION, unversioned, "Clients are told the version of MySQL.");
    }
    List<String> outdated = select(this::needsUsers);
    return outdated.isEmpty()
        ? new Decision.Nothing()
        : ProxySteps.of(SYNC_USERS, outdated, "The users or query rules have changed.");
  }

  /** Returns the primary's version. Drivers choose their statements by it. */
  static Optional<String> version(FollowedTopology roles) {
    return roles.report().nodes().stream()
        .filter(node -> node.route().equals(Optional.of(NodeReport.Route.READWRITE)))
        .flatMap(node -> Stream.ofNullable(node.details().get("version")))
        .map(Object::toString)
        .filter(one -> !DEFAULT_VERSIONS.contains(one))
        .findFirst();
  }

  private List<String> select(Predicate<Proxy> needsChange) {
    return ProxySteps.select(
        proxies, proxy -> servers(proxy).conflict().isEmpty() && needsChange.test(proxy));
  }

  private ServerPlan servers(Proxy proxy) {
    return new ServerPlan(spec, database.value().orElseThrow(), proxy.servers());
  }

  private boolean needsUsers(Proxy proxy) {
    return accounts
        .filter(all -> !new UserPlan(spec, all, proxy.users(), followedPasswords).isCurrent())
        .isPresent();
  }

  TopologyReport report() {
    return ProxyReports.of(spec.mysqlReplication(), database, proxies, this::reportProxy, problem);
  }

  /** Returns the conditions that compose-operator's ProxysqlSync has, with the same reasons. */
  List<TopologyCondition> conditions() {
    return List.of(
        condition(
            "Server",
            "servers",
            proxy -> servers(proxy).conflict().isEmpty() && servers(proxy).statements().isEmpty()),
        condition(
            "User",
            "users",
            proxy -> problem.isEmpty() && userProblem(proxy).isEmpty() && !needsUsers(proxy)));
  }

  private TopologyCondition condition(String subject, String rows, Predicate<Proxy> isCurrent) {
    var outdated = new TreeSet<>(proxies.keySet());
    if (database.known()) {
      ProxySteps.select(proxies, isCurrent).forEach(outdated::remove);
    }
    return outdated.isEmpty()
        ? new TopologyCondition(
            subject + "Ready",
            true,
            "Sync" + subject + "Succeed",
            "All proxies have the %s of %s.".formatted(rows, spec.mysqlReplication()))
        : new TopologyCondition(
            subject + "Ready",
            false,
            "Sync" + subject + "Failed",
            "The %s of %s are not up to date on %s."
                .formatted(rows, spec.mysqlReplication(), String.join(", ", outdated)));
  }

  private NodeReport reportProxy(String name, Proxy proxy) {
    String wrong =
        database
            .value()
            .flatMap(_ -> servers(proxy).conflict())
            .or(() -> userProblem(proxy))
            .orElse("");
    return ProxyReports.node(
        name,
        wrong,
        Map.of(
            "synced",
            wrong.isEmpty() && database.known() && !needsUsers(proxy),
            "users",
            List.copyOf(proxy.users().users().keySet()),
            "writes",
            ProxyReports.describeWrites(
                proxy.servers().writes(spec.routing().writerHostgroup()), database)));
  }

  private Optional<String> userProblem(Proxy proxy) {
    if (proxy.users().users().isEmpty()) {
      return Optional.of(
          accounts.filter(List::isEmpty).isPresent()
              ? "It has no users, because no MySQL account matches spec.rule."
              : "It has no users yet. It gets them when %s serves clients."
                  .formatted(spec.mysqlReplication()));
    }
    return accounts.stream()
        .flatMap(List::stream)
        .map(MysqlAccount::name)
        .filter(proxy.users().administrators()::contains)
        .findFirst()
        .map(
            "The MySQL user %s can't log in, because ProxySQL has an administrator of that name. Rename one of them, or add the name to spec.rule.filter."
                ::formatted);
  }
}
