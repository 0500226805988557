package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HubIdempotencyTest extends WithRunningHub {
  @Test
  void aRepeatedRequestGetsTheFirstReplyOnAnyReplica() {
    Answer first = createProject(keyed(admin), "shop");

    try (var replica = new HubFixture(data)) {
      Answer second = createProject(keyed(admin).atPort(replica.hub.port()), "shop");
      assertThat(second.ok()).isEqualTo(first.ok());
      assertThat(second.header("Idempotent-Replayed")).isEqualTo("true");
      assertThat(replica.features.projects).isEmpty();
    }
    assertThat(createProject(keyed(admin), "other").invalidField()).isEqualTo("Idempotency-Key");
    assertThat(
            createProject(admin.withHeader("Idempotency-Key", "k".repeat(129)), "other")
                .invalidField())
        .isEqualTo("Idempotency-Key");
    assertThat(fixture.features.projects).containsExactly("shop");
  }

  @Test
  void repeatsAReplyWithoutABody() {
    fixture.user(admin, "bob");
    keyed(admin).delete("/users/bob").ok();

    assertThat(keyed(admin).delete("/users/bob").status()).isEqualTo(204);
    assertThat(keyed(admin).delete("/users/ada").invalidField()).isEqualTo("Idempotency-Key");
  }

  @Test
  void aKeyBelongsToOneUserForOneDay() {
    createProject(keyed(admin), "a").ok();
    createProject(keyed(fixture.user(admin, "bob")), "b").ok();
    fixture.advance(Duration.ofHours(24));
    createProject(keyed(fixture.admin()), "c").ok();

    assertThat(fixture.features.projects).containsExactly("a", "b", "c");
  }

  @Test
  void aRepeatDuringTheFirstRequestIsAConflict() {
    var repeat = new CompletableFuture<Answer>();
    fixture.features.duringChange = () -> repeat.complete(createProject(keyed(admin), "shop"));

    createProject(keyed(admin), "shop").ok();

    assertThat(repeat.join().problem(Reason.CONFLICT)).contains("still running");
  }

  @Test
  void dryRunsAndRefusalsDoNotUseUpTheKey() {
    keyed(admin).post(InMemoryFeatures.PROJECTS + "?dryRun=true", Map.of("name", "shop")).ok();
    createProject(keyed(admin), "").problem(Reason.INVALID);
    createProject(keyed(admin), "shop").ok();

    assertThat(fixture.features.projects).containsExactly("shop");
  }

  @Test
  void aChangeWithAnUnknownResultIsNotRepeated() {
    fixture.features.duringChange =
        () -> {
          throw new ApiProblem(Reason.CLUSTER_UNAVAILABLE, "It timed out.");
        };
    createProject(keyed(admin), "shop").problem(Reason.CLUSTER_UNAVAILABLE);
    fixture.features.duringChange = () -> {};

    assertThat(createProject(keyed(admin), "shop").problem(Reason.CLUSTER_UNAVAILABLE))
        .contains("use a new key");
    assertThat(fixture.features.projects).isEmpty();
  }

  @Test
  void neverStoresASecret() throws IOException {
    String token =
        keyed(admin).post("/me/tokens", Map.of("name", "ci")).ok().path("secret").asText();
    keyed(admin)
        .post(InMemoryFeatures.UNIT_SET + "/connection/reveal", Map.of("secret", "orders"))
        .ok();

    keyed(admin).post("/me/tokens", Map.of("name", "ci")).problem(Reason.CONFLICT);
    assertThat(fixture.storedBytes()).doesNotContain(token, InMemoryFeatures.REVEALED_PASSWORD);
  }

  private static HubTestClient keyed(HubTestClient client) {
    return client.withHeader("Idempotency-Key", "the-key");
  }
}
