package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.records.standby.PasswordQuery;
import io.upm.runtime.connection.GeneratedPasswords;
import io.upm.runtime.connection.Login;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.spi.Password;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Secrets of a standby's users through a promotion, against a real API server. */
@Tag("side-by-side")
class StandbyUsersIT {
  private final Map<String, String> inServer =
      new ConcurrentHashMap<>(Map.of("blog", "first", "own", "a app", "keyless", "unpublished"));
  private final Set<String> shared = ConcurrentHashMap.newKeySet();
  private final Map<String, String> applied = new ConcurrentHashMap<>();
  private ControllerScene scene;

  @BeforeEach
  void createStandby() throws IOException {
    scene = new ControllerScene();
    scene.runtime().agents().answerPasswordQueries(this::answer);
    scene.cluster().apply("orders", "spec/units=1");
    scene.cluster().secret("keys", "app");
    scene.awaitReady("orders", 1);
    scene.runtime().engine().offers("1.2.3");
    setRole(new StandbyRole(/* isStandby= */ true, 0, Optional.empty()));
  }

  @AfterEach
  void close() {
    if (scene != null) {
      scene.close();
    }
  }

  @Test
  void passwordsFollowTheDataAndNoRevokedOneIsApplied() {
    declare("Database", "blog", "owner: blog");
    declare("DatabaseUser", "own", "secretRef: {name: keys, key: app}");
    declare("DatabaseUser", "keyless", "");
    eventually(() -> {
      assertThat(password("blog-owner-connection")).isEqualTo("first");
      assertThat(password("own-connection")).isEqualTo("a app");
      assertThat(status("keyless").toString()).contains("copy the source's password");
    });
    assertThat(scene.names(Secret.class)).doesNotContain("keyless-connection");
    String stale = password("keyless-password");

    annotate("blog-owner", Names.ANNOTATION_ROTATE_PASSWORD, "as on the source");
    eventually(() ->
        assertThat(
                GeneratedPasswords.rotationOf(
                    scene.cluster().get(Secret.class, "blog-owner-password")))
            .isNotEmpty());
    assertThat(password("blog-owner-password")).isEqualTo("first");

    inServer.putAll(Map.of("blog", "second", "own", "rotated"));
    setRole(new StandbyRole(/* isStandby= */ false, 1, Optional.empty()));
    assertThat(awaitAppliedPassword("blog-owner")).isEqualTo("second");
    eventually(() -> assertThat(password("blog-owner-connection")).isEqualTo("second"));
    assertThat(awaitAppliedPassword("keyless")).isNotEqualTo(stale);
    eventually(() ->
        assertThat(status("own").toString()).contains("databaseuser/own upm.io/password-epoch=1"));
    assertThat(status("own").call()).isNull();
    assertThat(applied).doesNotContainKey("own");

    annotate("own", "upm.io/password-epoch", "1");
    assertThat(awaitAppliedPassword("own")).isEqualTo("a app");
    assertThat(shared).contains("second").doesNotContain("a app");
  }

  private PasswordQuery.Answer answer(PasswordQuery query) {
    if (query.purpose() == PasswordQuery.Purpose.SHARE) {
      shared.add(query.password().reveal());
    }
    Password current = Password.of(inServer.getOrDefault(query.user(), ""));
    return new PasswordQuery.Answer(
        current.equals(query.password())
            ? PasswordQuery.Verdict.CURRENT
            : PasswordQuery.Verdict.DIFFERENT,
        Optional.of(current).filter(_ -> !query.user().equals("keyless")),
        Instant.EPOCH);
  }

  /** A unit runs one call at a time, so this completes those of all objects. */
  private String awaitAppliedPassword(String user) {
    eventually(() -> {
      scene.cluster().all(GrpcCall.class).forEach(this::complete);
      assertThat(applied).containsKey(user);
    });
    return String.valueOf(applied.get(user));
  }

  private void complete(GrpcCall call) {
    String user = call.getMetadata().getLabels().getOrDefault(Names.LABEL_DATABASE_USER, "");
    scene
        .runtime()
        .agents()
        .operation(call.getMetadata().getUid() + "-1")
        .ifPresent(operation -> {
          operation
              .order()
              .secrets()
              .values()
              .forEach(one -> applied.putIfAbsent(user, one.toStringUtf8()));
          operation.succeed("It is applied.", Map.of());
        });
  }

  private void setRole(StandbyRole role) {
    String primary = role.isStandby() ? "" : "orders-0";
    RunningControllers.NoTopologies.STATES.put(
        scene.cluster().namespace(),
        new TopologyObjects.TopologyState(
            true, "", primary, Set.of("orders-0"), Set.of(), Map.of(), role));
    scene.runtime().nudgeAll();
  }

  private void declare(String kind, String name, String fields) {
    String manifest =
        "apiVersion: upm.syntropycloud.io/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {unitSet: orders, %s}"
            .formatted(kind, name, fields);
    scene.cluster().client().resource(manifest).inNamespace(scene.cluster().namespace()).create();
  }

  private void annotate(String user, String name, String value) {
    scene
        .cluster()
        .client()
        .resource(scene.cluster().get(DatabaseUser.class, user))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(name, value));
  }

  private String password(String secret) {
    return Login.password(scene.cluster().get(Secret.class, secret), "password").orElseThrow();
  }

  private ProvisionStatus status(String user) {
    return scene.cluster().get(DatabaseUser.class, user).getStatus();
  }

  private static void eventually(Runnable assertion) {
    await().atMost(ControllerScene.SOON).ignoreExceptions().untilAsserted(assertion::run);
  }
}
