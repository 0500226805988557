package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Conditions;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.runtime.kube.SecretData;
import io.upm.runtime.testing.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated Secrets, owners, the NetworkPolicy and hibernation against a real API server. */
@Tag("side-by-side")
class ShortManifestIT extends WithControllers {
  /** Uses a mode without a topology, because the simulated topologies never become ready. */
  private static final String SHORT =
      "spec={type: acme, units: 1, storageSize: 1Gi, env: [{name: ARCH_MODE, value: single}]}";

  private TestCluster cluster;

  @BeforeEach
  void create() {
    cluster = scene.cluster();
    scene.runtime().engine().offers("1.2.3");
    cluster.apply("shop", SHORT);
    scene.awaitReady("shop", 1);
  }

  @Test
  void passwordsAndVersionLastAsLongAsTheVolumes() {
    Map<String, String> passwords = values("shop-secret");
    assertThat(passwords).containsOnlyKeys("root", "replication", "monitor");
    assertThat(Set.copyOf(passwords.values()))
        .hasSize(3)
        .allMatch(password -> password.matches("[A-Za-z0-9]{32}"));
    assertThat(values("shop-admin-connection"))
        .containsEntry("password", passwords.get("root"))
        .containsEntry("ca.crt", values("shop-ca-cert").get("ca.crt"));
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(cluster.get(Secret.class, "shop-secret").getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getName)
                .containsExactlyInAnyOrder("shop", "shop-0-data"));

    cluster.remove(UnitSet.class, "shop");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.names(Secret.class)).containsExactly("db-secret", "shop-secret"));
    scene.runtime().engine().offers("2.0.0");
    cluster.apply("shop", SHORT);
    scene.awaitReady("shop", 1);
    assertThat(values("shop-secret")).isEqualTo(passwords);
    assertThat(scene.images()).containsExactly("acme:1.2.3");

    cluster.remove(UnitSet.class, "shop");
    cluster.remove(PersistentVolumeClaim.class, "shop-0-data");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(scene.names(Secret.class)).containsExactly("db-secret"));
  }

  @Test
  void aPasswordIsRotatedOnlyIfThePluginCanChangeItInTheEngine() {
    Map<String, String> passwords = values("shop-secret");
    scene.runtime().engine().rotatesPasswords = false;

    requestRotation("first");

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(cluster.get(UnitSet.class, "shop").getStatus().conditions())
                .anyMatch(one -> one.getMessage().contains("The password was not rotated")));
    assertThat(values("shop-secret")).isEqualTo(passwords);

    scene.runtime().engine().rotatesPasswords = true;
    requestRotation("second");

    await().atMost(SOON).until(() -> !values("shop-secret").equals(passwords));
    scene.awaitReady("shop", 1);
  }

  private void requestRotation(String request) {
    cluster
        .client()
        .resource(cluster.get(UnitSet.class, "shop"))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"upm.io/rotate-password\":\"%s\"}}}"
                .formatted(request));
  }

  @Test
  void aDeletedCertificateIsBackWhenAPodNeedsIt() {
    cluster.remove(Secret.class, "shop-server-tls");
    cluster.client().resource(cluster.get(Pod.class, "shop-0")).delete();

    await().atMost(SOON).until(() -> scene.names(Secret.class).contains("shop-server-tls"));
    assertThat(values("shop-server-tls")).containsAllEntriesOf(values("shop-ca-cert"));
  }

  @Test
  void aSetTrustsTheCaOfItsPeerServersAndKeepsItsCertificate() {
    cluster.apply("watch", SHORT, "spec/env/+={name: PEERS, value: later}");
    scene.awaitReady("watch", 1);
    Map<String, String> before = values("watch-server-tls");

    cluster.apply("later", SHORT);
    scene.awaitReady("later", 1);
    cluster.apply(
        "watch", SHORT, "spec/env/+={name: PEERS, value: later}", "spec/networkPolicy={}");

    String both = before.get("ca.crt") + values("later-ca-cert").get("ca.crt");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(List.of("watch-server-tls", "watch-ca-cert", "watch-admin-connection"))
                .allSatisfy(name -> assertThat(values(name)).containsEntry("ca.crt", both)));
    assertThat(values("watch-server-tls")).containsEntry("tls.crt", before.get("tls.crt"));
    cluster.remove(UnitSet.class, "watch");
    cluster.remove(UnitSet.class, "later");
  }

  @Test
  void aUsersSecretsAreNeverChanged() {
    cluster.secret("other-secret", "root", "replication");
    cluster.secret("other-admin-connection", "mine");
    cluster.apply("other", SHORT);
    scene.awaitReady("other", 1);
    assertThat(values("other-secret"))
        .isEqualTo(Map.of("root", "a root", "replication", "a replication"));
    assertThat(cluster.get(Secret.class, "other-secret").getMetadata().getOwnerReferences())
        .isEmpty();
    assertThat(values("other-admin-connection")).containsOnlyKeys("mine");
    assertThat(cluster.get(UnitSet.class, "other").getStatus().binding()).isNull();
  }

  @Test
  void hostsAndANetworkPolicyReplaceNoPodAndHibernationKeepsTheVolume() {
    Map<String, String> pods = scene.uids();
    Map<String, String> certificate = values("shop-server-tls");
    cluster.apply("shop", SHORT, "spec/tls={hosts: [db.example.com]}", "spec/networkPolicy={}");
    scene.awaitReady("shop", 1);
    assertThat(values("shop-server-tls"))
        .containsEntry("ca.crt", certificate.get("ca.crt"))
        .doesNotContainValue(certificate.get("tls.crt"));
    List<NetworkPolicyIngressRule> rules =
        cluster.get(NetworkPolicy.class, "shop-upm").getSpec().getIngress();
    assertThat(rules)
        .map(rule -> rule.getPorts().stream().map(port -> port.getPort().getStrVal()).toList())
        .containsExactly(List.of(), List.of("acme"), List.of("upm-http"));
    assertThat(rules).allSatisfy(rule -> assertThat(rule.getFrom()).isNotEmpty());
    assertThat(scene.uids()).isEqualTo(pods);

    cluster.apply("shop", SHORT, "spec/hibernate=true");
    await()
        .atMost(SOON)
        .until(() -> "Hibernated".equals(cluster.get(UnitSet.class, "shop").getStatus().state()));
    assertThat(scene.names(Pod.class)).isEmpty();
    assertThat(scene.names(NetworkPolicy.class)).isEmpty();
    assertThat(scene.names(PersistentVolumeClaim.class)).containsExactly("shop-0-data");

    cluster.apply("shop", SHORT);
    scene.awaitReady("shop", 1);
  }

  @Test
  void aDatabaseWithAnOwnerIsReadyWithItsConnectionSecretAndANewOwnerDropsNobody() {
    cluster
        .client()
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: Database
            metadata: {name: app, namespace: %s}
            spec: {unitSet: shop, owner: alice, deletionPolicy: Delete}
            """
                .formatted(cluster.namespace()))
        .create();
    assertThat(succeed("shelve").path("options").path("keeper").asText()).isEqualTo("alice");
    await().atMost(SOON).until(() -> scene.names(DatabaseUser.class).contains("app-owner"));
    assertThat(isReady()).isFalse();
    assertThat(scene.names(Secret.class)).doesNotContain("app-owner-connection");

    assertThat(succeed("invite").path("grants").toString()).contains("app", "ALL");
    await().atMost(SOON).until(this::isReady);
    assertThat(requireNonNull(cluster.get(Database.class, "app").getStatus().binding()).name())
        .isEqualTo("app-owner-connection");
    assertThat(values("app-owner-connection"))
        .containsEntry(
            "uri",
            "acme://alice:%s@shop-0.shop-headless-svc.%s.svc:7000/app"
                .formatted(values("app-owner-password").get("password"), cluster.namespace()));

    String passwordOfAlice = values("app-owner-password").get("password");
    cluster
        .client()
        .resource(cluster.get(Database.class, "app"))
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"owner\":\"bob\"}}");
    succeed("shelve");
    assertThat(succeed("invite").path("name").asText()).isEqualTo("bob");
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> "bob".equals(values("app-owner-connection").get("username")));
    assertThat(values("app-owner-connection").get("password")).isNotEqualTo(passwordOfAlice);
    assertThat(cluster.all(GrpcCall.class))
        .noneMatch(call -> call.getSpec().action().equals("dismiss"));
  }

  @Test
  void aDatabaseDoesNotCancelTheDropOfItsDeclaredOwner() {
    declareUser("carol");
    var user = cluster.client().resource(cluster.get(DatabaseUser.class, "carol"));
    user.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"deletionPolicy\":\"Delete\"}}");
    await().atMost(SOON).until(() -> user.get().hasFinalizer(Names.FINALIZER_DROP));
    cluster
        .client()
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: Database
            metadata: {name: app, namespace: %s}
            spec: {unitSet: shop, owner: carol}
            """
                .formatted(cluster.namespace()))
        .create();
    succeed("shelve");
    await().atMost(SOON).until(this::isReady);

    user.delete();

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(cluster.get(Database.class, "app").getStatus().conditions().toString())
                .contains("DatabaseUser carol, is being dropped"));
    assertThat(scene.names(DatabaseUser.class)).containsExactly("carol");
  }

  @Test
  void aUserAndAnAdministratorNeverShareAConnectionSecret() {
    String later = declareUser("shop-admin");
    assertThat(values("shop-admin-connection")).containsEntry("username", "root");
    assertThat(values(later)).containsEntry("username", "shop-admin");

    assertThat(declareUser("other-admin")).isEqualTo("other-admin-connection");
    cluster.apply("other", SHORT);
    scene.awaitReady("other", 1);
    assertThat(values("other-admin-connection")).containsEntry("username", "other-admin");
    assertThat(values("other-admin-connection.unitset")).containsEntry("username", "root");
  }

  @Test
  void aConnectionSecretThatAnEarlierReleaseSharedGoesToTheUser() {
    DatabaseUser user = createUser("shop-admin");
    cluster
        .client()
        .resource(cluster.get(Secret.class, "shop-admin-connection"))
        .accept(secret -> secret.addOwnerReference(user));

    assertThat(awaitConnectionSecret("shop-admin")).isEqualTo("shop-admin-connection");
    cluster.apply("shop", SHORT, "spec/tls={hosts: [db.example.com]}");
    scene.awaitReady("shop", 1);

    String administrators = values("shop-secret").get("root");
    assertThat(values("shop-admin-connection").values())
        .noneMatch(value -> value.contains(administrators));
    assertThat(values("shop-admin-connection.unitset")).containsEntry("password", administrators);
  }

  private String declareUser(String name) {
    createUser(name);
    return awaitConnectionSecret(name);
  }

  private DatabaseUser createUser(String name) {
    cluster
        .client()
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: DatabaseUser
            metadata: {name: %s, namespace: %s}
            spec: {unitSet: shop}
            """
                .formatted(name, cluster.namespace()))
        .create();
    return cluster.get(DatabaseUser.class, name);
  }

  private String awaitConnectionSecret(String user) {
    succeed("invite");
    return await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(
            () ->
                requireNonNull(cluster.get(DatabaseUser.class, user).getStatus().binding()).name(),
            name -> !name.isEmpty());
  }

  private boolean isReady() {
    return Conditions.isTrue(cluster.get(Database.class, "app").getStatus().conditions(), "Ready");
  }

  /** Lets the next call of an action succeed, and returns its parameters. */
  private JsonNode succeed(String action) {
    GrpcCall call =
        await()
            .atMost(SOON)
            .until(
                () ->
                    cluster.all(GrpcCall.class).stream()
                        .filter(one ->
                            one.getSpec().action().equals(action)
                                && (one.getStatus() == null || !one.getStatus().ended()))
                        .findFirst(),
                Optional::isPresent)
            .orElseThrow();
    await()
        .atMost(SOON)
        .until(
            () -> scene.runtime().agents().operation(call.getMetadata().getUid() + "-1"),
            Optional::isPresent)
        .orElseThrow()
        .succeed("it is done", Map.of());
    return call.getSpec().parameterTree();
  }

  private Map<String, String> values(String secret) {
    return SecretData.values(cluster.get(Secret.class, secret));
  }
}
