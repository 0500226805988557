package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the hub's decisions with those of the API server, which is asked as {@code kubectl --as}
 * asks it. Each round has new random bindings and groups. The hub caches permissions for lists
 * unless it has changed a binding itself, so that is the last change of each round.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HubAuthorizationIT {
  private static final long SEED = Long.getLong("upm.authorization.seed", 43);
  private static final int ROUNDS = Integer.getInteger("upm.authorization.rounds", 20);
  private static final int BINDINGS_PER_ROUND = 12;
  private static final int REQUESTS_PER_ROUND = 100;
  private static final List<String> USERS =
      List.of("ann", "bo", "cy", "di", "ed", "flo", "gus", "hal");

  /** A group has the name of a user, so that a mix-up of the two would show. */
  private static final List<String> GROUPS = List.of("dba", "support", "ann");

  private static final List<String> ROLES =
      List.of("viewer", "operator", "developer", "owner", "admin");
  private static final List<String> SCOPES =
      List.of("shop", "shop", "shop", "analytics", "analytics", "sandbox", "");
  private static final Map<String, String> PERMISSIONS =
      Map.of(
          "view", "GET %s/unitsets",
          "operate", "POST %s/grpccalls",
          "develop", "POST %s/databases",
          "own", "PATCH %s/unitsets/any",
          "grantRoles", "POST %s/rolebindings");

  private record Account(String name, List<String> groups) {}

  private record Grant(String role, String kind, String subject, String project) {}

  private record Request(Account by, ApiProbe probe) {}

  private final RecordedCluster cluster;
  private final RecordedHub hub;
  private final Random random = new Random(SEED);
  private final Queue<String> differences = new ConcurrentLinkedQueue<>();
  private final AtomicInteger allowed = new AtomicInteger();

  HubAuthorizationIT(@TempDir Path folder) throws IOException, InterruptedException {
    cluster = RecordedCluster.open();
    hub = RecordedHub.start(cluster, folder);
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster) {
      hub.close();
    }
  }

  @Test
  void decidesEachRequestAsTheApiServerDoes() {
    OnRecordedHub.addUnusedStore(cluster.server());
    USERS.forEach(user -> hub.addAccount(user, List.of()));
    var probes = new ArrayList<>(ApiProbe.all(hub));
    probes.addAll(ApiProbe.ofSet("analytics", "warehouse"));
    probes.add(
        new ApiProbe(
            ApiProbe.Right.ADMINISTER_CLUSTER,
            "GET",
            "/audit?limit=1",
            null,
            List.of("POST plugins")));

    for (int round = 0; round < ROUNDS; round++) {
      List<Account> accounts = USERS.stream().map(this::regroup).toList();
      List<Grant> grants = regrant();
      List<Request> requests =
          Stream.generate(() -> new Request(pick(accounts), pick(probes)))
              .limit(REQUESTS_PER_ROUND)
              .toList();

      requests.parallelStream().forEach(this::compare);
      accounts.parallelStream().forEach(this::compareLists);

      assertThat(differences)
          .as("seed %d, round %d, with %s and %s", SEED, round, accounts, grants)
          .isEmpty();
      System.out.printf("Round %d of %d has no difference.%n", round + 1, ROUNDS);
    }
    int total = ROUNDS * REQUESTS_PER_ROUND;
    assertThat(allowed.get()).as("allowed requests").isBetween(total / 5, total * 4 / 5);
  }

  private Account regroup(String user) {
    List<String> groups = GROUPS.stream().filter(_ -> random.nextInt(4) == 0).toList();
    hub.as("admin").patch("/users/" + user, Map.of("groups", groups)).ok();
    return new Account(user, groups);
  }

  private List<Grant> regrant() {
    cluster.revoke(binding -> !RecordedHub.isStandardGrant(binding));
    List<Grant> grants =
        Stream.generate(this::randomGrant).distinct().limit(BINDINGS_PER_ROUND).toList();
    // Names without the hub's prefix belong to other users of the cluster.
    bindDirectly(new Grant("admin", "User", pick(USERS), ""), "");
    bindDirectly(new Grant("admin", "Group", pick(GROUPS), ""), "");
    IntStream.range(0, grants.size())
        .forEach(index -> {
          if (index < grants.size() / 2) {
            bindDirectly(grants.get(index), "upm:");
          } else {
            grantInHub(grants.get(index));
          }
        });
    awaitTheAuthorizer();
    return grants;
  }

  private Grant randomGrant() {
    boolean group = random.nextInt(3) == 0;
    return new Grant(
        pick(ROLES), group ? "Group" : "User", pick(group ? GROUPS : USERS), pick(SCOPES));
  }

  private void grantInHub(Grant grant) {
    ObjectNode request =
        HubJson.object()
            .put("cluster", "local")
            .put("role", grant.role())
            .put("subjectKind", grant.kind())
            .put("subject", grant.subject());
    hub.as("admin")
        .post(
            "/role-bindings",
            grant.project().isEmpty() ? request : request.put("project", grant.project()))
        .ok();
  }

  private void bindDirectly(Grant grant, String prefix) {
    String kind = grant.project().isEmpty() ? "ClusterRoleBinding" : "RoleBinding";
    String binding =
        """
        {'kind':'%s','metadata':{'generateName':'random-'},'roleRef':{'kind':'ClusterRole','name':'upm-hub-%s'},
         'subjects':[{'kind':'%s','name':'%s'}]}\
        """
            .formatted(kind, grant.role(), grant.kind(), prefix + grant.subject());
    String collection =
        (grant.project().isEmpty() ? "" : grant.project() + "/")
            + kind.toLowerCase(Locale.ROOT)
            + "s";
    cluster.server().post(OnRecordedHub.pathOf(collection), OnRecordedHub.tree(binding)).orThrow();
  }

  /** The API server's caches keep the order of changes, so a last binding of each kind marks it. */
  private void awaitTheAuthorizer() {
    for (String project : List.of("shop", "")) {
      var marker = new Account("marker-" + random.nextLong(Long.MAX_VALUE), List.of());
      bindDirectly(new Grant("viewer", "User", marker.name(), project), "upm:");
      OnRecordedHub.eventually(
          () -> assertThat(allowsDirectly(marker, "GET shop/backupstores")).isTrue());
    }
  }

  private void compare(Request request) {
    boolean expected =
        request.probe().direct().stream().allMatch(direct -> allowsDirectly(request.by(), direct));
    HubTestClient.Answer answer = request.probe().tryAs(hub.as(request.by().name()));
    if (answer.status() != (expected ? 200 : 403)) {
      differences.add("%s got %d: %s".formatted(request, answer.status(), answer.text()));
    }
    allowed.addAndGet(expected ? 1 : 0);
  }

  private void compareLists(Account account) {
    HubTestClient user = hub.as(account.name());
    var visible = new HashSet<String>();
    for (String project : RecordedCluster.PROJECTS) {
      var expected = new HashSet<String>();
      PERMISSIONS.forEach((permission, direct) -> {
        if (allowsDirectly(account, direct.formatted(project))) {
          expected.add(permission);
        }
      });
      if (expected.contains("view")) {
        visible.add(project);
      }
      Stream<String> reported =
          user.get("/me/permissions?project=" + project)
              .ok()
              .path("permissions")
              .valueStream()
              .map(one -> one.asText());
      compare(
          account + " in " + project, reported.filter(PERMISSIONS::containsKey).toList(), expected);
    }
    compare("the projects of " + account, user.get("/projects").each("name"), visible);
    visible.remove("sandbox");
    compare("the UnitSets of " + account, user.get("/unitsets").each("project"), visible);
  }

  private void compare(String what, List<String> actual, Set<String> expected) {
    if (!Set.copyOf(actual).equals(expected)) {
      differences.add("%s: %s instead of %s".formatted(what, actual, expected));
    }
  }

  /**
   * The API server authorizes before it reads the body or looks for the object, so any status but
   * 403 means that the request is allowed.
   */
  private boolean allowsDirectly(Account account, String request) {
    String[] parts = request.split(" ", 2);
    var headers =
        new ArrayList<>(
            List.of("Impersonate-User", "upm:" + account.name(), "Impersonate-Group", "upm:users"));
    account.groups().forEach(group -> headers.addAll(List.of("Impersonate-Group", "upm:" + group)));
    String query = parts[0].equals("GET") ? "?limit=1" : "?dryRun=All";
    return cluster
            .server()
            .send(parts[0], OnRecordedHub.pathOf(parts[1]) + query, "", headers)
            .status()
        != 403;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
