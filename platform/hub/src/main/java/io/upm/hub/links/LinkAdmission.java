package io.upm.hub.links;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.store.StoreKeys;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.protocol.LinkMessages;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Decides which cluster a link belongs to, after it has proved that it has its key.
 *
 * <p>A registered key is admitted whatever token comes with it, so a join whose answer was lost
 * heals. Any other key needs a valid join token, which registers it and is used up in the same
 * transaction.
 */
final class LinkAdmission {
  static final Duration TOKEN_LIFETIME = Duration.ofHours(1);

  /** Declares a join token without an account, for automation. */
  private static final String JOIN_SECRET = "upm-hub-join";

  /** The script that writes that Secret may have another clock. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private static final String NEW_TOKEN =
      "Get a new token on the hub's page Clusters, and run \"upm cluster join\" again.";

  /**
   * A valid join token.
   *
   * @param declared whether it is from the Secret, and not yet in the store
   */
  private record Invitation(String cluster, String digest, Instant expires, boolean declared) {}

  private final FleetServices services;
  private final LinkedClusters clusters;
  private final ApiServerClient server;
  private final String namespace;

  LinkAdmission(
      FleetServices services, LinkedClusters clusters, ApiServerClient server, String namespace) {
    this.services = services;
    this.clusters = clusters;
    this.server = server;
    this.namespace = namespace;
  }

  static String keyDigest(LinkMessages.Hello hello) {
    return StoreKeys.digest(hello.publicKey());
  }

  LinkedCluster admit(LinkMessages.Hello hello, String address) throws LinkRefusal {
    try {
      if (hello.token().isEmpty()) {
        Optional<LinkedCluster> known = clusters.byKey(keyDigest(hello));
        if (known.isPresent()) {
          return requireSameCluster(known.get(), hello);
        }
      }
      return admitFromStore(hello, address);
    } catch (ApiProblem | IOException e) {
      throw LinkRefusal.temporary("The hub can't check the link now: " + e.getMessage());
    }
  }

  /** Records an upgrade of the link. A failure only leaves the previous version on display. */
  void recordVersion(LinkedCluster linked, String version) {
    if (!version.equals(linked.row().linkVersion())) {
      try {
        services
            .database()
            .change(handle -> ClusterTable.setLinkVersion(handle, linked.row(), version));
        clusters.publishChange();
      } catch (ApiProblem storeDown) {
        // The next connection tries again.
      }
    }
  }

  private LinkedCluster admitFromStore(LinkMessages.Hello hello, String address)
      throws LinkRefusal, IOException {
    List<ClusterRow> rows = clusters.refresh();
    if (hello.token().isEmpty()) {
      return requireSameCluster(
          clusters.byKey(keyDigest(hello)).orElseThrow(() -> refusalOfKey(hello)), hello);
    }
    Invitation invitation;
    try {
      invitation = findInvitation(StoreKeys.digest(hello.token()), rows);
    } catch (LinkRefusal invalidToken) {
      // Another replica may have completed this link's join a moment ago.
      var _ = clusters.refresh();
      return requireSameCluster(
          clusters.byKey(keyDigest(hello)).orElseThrow(() -> invalidToken), hello);
    }
    requireNotJoinedOtherwise(invitation.cluster(), hello, rows);
    join(invitation, hello, address);
    return clusters
        .byKey(keyDigest(hello))
        .orElseThrow(() -> LinkRefusal.temporary("The hub has not read the new cluster yet."));
  }

  private static LinkedCluster requireSameCluster(LinkedCluster linked, LinkMessages.Hello hello)
      throws LinkRefusal {
    String uid = linked.row().clusterUid();
    if (!uid.isEmpty() && !uid.equals(hello.clusterUid())) {
      throw LinkRefusal.permanent(
          ("The key in Secret upm-link belongs to cluster %s, and this is another Kubernetes"
                  + " cluster. The Secret was probably copied or restored. %s")
              .formatted(linked.row().name(), NEW_TOKEN));
    }
    return linked;
  }

  private LinkRefusal refusalOfKey(LinkMessages.Hello hello) {
    String cause =
        findRetired(keyDigest(hello))
            .map(retired ->
                (retired.because() == ClusterTable.Retirement.REMOVED
                        ? "Cluster %s was removed from the hub at %s."
                        : "Another link has joined as cluster %s at %s, and replaced this one.")
                    .formatted(retired.cluster(), inSeconds(retired.time())))
            .orElse("The hub doesn't know this link's key.");
    return LinkRefusal.permanent(cause + " " + NEW_TOKEN);
  }

  private Invitation findInvitation(String digest, List<ClusterRow> rows)
      throws LinkRefusal, IOException {
    Optional<ClusterRow> invited =
        rows.stream().filter(row -> row.tokenDigest().equals(digest)).findAny();
    Invitation invitation;
    if (invited.isPresent()) {
      Instant expires = Optional.ofNullable(invited.get().tokenExpires()).orElse(Instant.EPOCH);
      invitation = new Invitation(invited.get().name(), digest, expires, /* declared= */ false);
    } else {
      requireNotRetired(digest);
      invitation = readDeclared(digest);
    }
    if (!invitation.expires().isAfter(services.clock().instant())) {
      throw LinkRefusal.permanent(
          "The join token for cluster %s expired at %s. %s"
              .formatted(invitation.cluster(), inSeconds(invitation.expires()), NEW_TOKEN));
    }
    return invitation;
  }

  private void requireNotRetired(String tokenDigest) throws LinkRefusal {
    Optional<ClusterTable.Retired> retired = findRetired(tokenDigest);
    if (retired.isPresent()) {
      String fate =
          switch (retired.get().because()) {
            case USED -> "was already used";
            case REPLACED -> "was replaced by a newer one";
            case REMOVED -> "was revoked when the cluster was removed";
          };
      throw LinkRefusal.permanent(
          "The join token for cluster %s %s at %s. %s"
              .formatted(
                  retired.get().cluster(), fate, inSeconds(retired.get().time()), NEW_TOKEN));
    }
  }

  private Invitation readDeclared(String digest) throws LinkRefusal, IOException {
    Map<String, String> secret =
        server
            .findSecret(namespace, JOIN_SECRET)
            .map(ApiServerClient::decodeSecret)
            .orElse(Map.of());
    if (!secret.getOrDefault("sha256", "").strip().equalsIgnoreCase(digest)) {
      throw LinkRefusal.permanent(
          "The hub doesn't know this join token. Check that it is complete, and is for this hub. "
              + NEW_TOKEN);
    }
    Instant latest = services.clock().instant().plus(TOKEN_LIFETIME).plus(CLOCK_SKEW);
    Instant expires =
        RequestFields.parseTime(secret.getOrDefault("expires", "").strip())
            .filter(time -> !time.isAfter(latest))
            .orElseThrow(() ->
                invalidSecret("expires must be an RFC 3339 time that is at most one hour ahead."));
    try {
      String name = ClusterAdminRoutes.parseName(secret.getOrDefault("cluster", ""), "cluster");
      if (name.equals(services.fleet().local().name())) {
        throw invalidSecret("%s is the name of the hub's own cluster.".formatted(name));
      }
      return new Invitation(name, digest, expires, /* declared= */ true);
    } catch (ApiProblem e) {
      throw invalidSecret(e.detail());
    }
  }

  private static LinkRefusal invalidSecret(String detail) {
    return LinkRefusal.permanent(
        "The hub's Secret %s is invalid: %s".formatted(JOIN_SECRET, detail));
  }

  /** Under two names, a cluster would have two sets of labels, and so of approval rules. */
  private void requireNotJoinedOtherwise(
      String name, LinkMessages.Hello hello, List<ClusterRow> rows)
      throws LinkRefusal, IOException {
    String uid = hello.clusterUid();
    if (!uid.isEmpty() && uid.equals(server.clusterUid())) {
      throw LinkRefusal.permanent(
          "The hub runs in this cluster and shows it as %s, so it needs no link."
              .formatted(services.fleet().local().name()));
    }
    for (ClusterRow other : rows) {
      if (!other.name().equals(name)
          && (other.keyDigest().equals(keyDigest(hello))
              || (!uid.isEmpty() && other.clusterUid().equals(uid)))) {
        throw LinkRefusal.permanent(
            ("This cluster has already joined as %s. To join as %s, first run \"upm cluster remove"
                    + " %s\", and then \"upm cluster join\" again.")
                .formatted(other.name(), name, other.name()));
      }
    }
  }

  private void join(Invitation invitation, LinkMessages.Hello hello, String address) {
    String name = invitation.cluster();
    var _ =
        services
            .audit()
            .record(
                new Caller("link:" + name, List.of(), "join-token", address),
                new AuditTrail.Intent(
                    "cluster.join",
                    name,
                    /* project= */ "",
                    name,
                    "Join cluster %s with the token %s."
                        .formatted(
                            name,
                            invitation.declared()
                                ? "in Secret " + JOIN_SECRET
                                : "that the hub issued"),
                    "+key: sha256:%s\n+clusterUid: %s\n"
                        .formatted(keyDigest(hello), hello.clusterUid())),
                () -> services.database().write(handle -> register(handle, invitation, hello)));
    clusters.publishChange();
  }

  private ClusterRow register(Handle handle, Invitation invitation, LinkMessages.Hello hello) {
    Instant now = services.clock().instant();
    String name = invitation.cluster();
    if (invitation.declared()) {
      ClusterRow declared =
          ClusterTable.byName(handle, name)
              .orElseGet(() -> ClusterTable.insert(handle, name, Map.of(), now));
      ClusterTable.setToken(handle, declared, invitation.digest(), invitation.expires(), now);
    }
    ClusterRow row =
        ClusterTable.byName(handle, name)
            .filter(found -> found.tokenDigest().equals(invitation.digest()))
            .orElseThrow(() -> ApiProblem.conflict("The join token is no longer valid."));
    ClusterTable.join(handle, row, keyDigest(hello), hello.clusterUid(), now);
    ClusterTable.setLinkVersion(handle, row, hello.version());
    return row;
  }

  private Optional<ClusterTable.Retired> findRetired(String digest) {
    return services.database().read(handle -> ClusterTable.findRetired(handle, digest));
  }

  private static Instant inSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
