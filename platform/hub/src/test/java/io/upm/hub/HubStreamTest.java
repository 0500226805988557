package io.upm.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.hub.HubTestClient.Lines;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HubStreamTest extends WithRunningHub {
  private static final String LOG_PATH = InMemoryFeatures.UNIT_SET + "/units/orders-0/logs";

  @Test
  void sendsOnlyTheKeysThatTheCallerMaySee() {
    HubTestClient bob = fixture.user(admin, "bob");
    try (Lines ofAdmin = admin.withHeader("Accept-Encoding", "gzip").open("/stream");
        Lines ofBob = bob.open("/stream")) {
      ofAdmin.awaitKey("all");
      ofBob.awaitKey("all");

      fixture.user(admin, "ada");
      fixture.features.feed.publish("clusters", _ -> true);

      ofAdmin.awaitKey("clusters");
      ofBob.awaitKey("clusters");
      assertThat(ofAdmin.keys()).contains("users", "audit");
      assertThat(ofBob.keys()).containsExactly("all", "clusters");
      assertThat(ofAdmin.header("Content-Type")).startsWith("text/event-stream");
      assertThat(ofAdmin.header("X-Accel-Buffering")).isEqualTo("no");
      assertThat(ofAdmin.header("Content-Encoding")).isEmpty();
    }
  }

  @Test
  void endsWhenTheSessionIsRevokedOrTheGroupsChange() {
    HubTestClient bob = fixture.user(admin, "bob");
    for (Runnable change :
        List.<Runnable>of(
            () -> admin.patch("/users/bob", Map.of("groups", List.of("dba"))).ok(),
            () -> bob.delete("/session").ok())) {
      try (Lines events = bob.open("/stream")) {
        events.awaitKey("all");
        change.run();
        events.awaitEnd();
      }
    }
  }

  @Test
  void aFollowedLogEndsWhenAnotherReplicaRevokesTheToken() {
    followSilentLog();
    try (Lines log = HubFixture.token(admin, Map.of("name", "ci")).open(LOG_PATH)) {
      await().untilAsserted(() -> assertThat(log.lines()).containsExactly("first"));

      fixture.sql("DELETE FROM tokens");

      log.awaitEnd();
    }
  }

  @Test
  void limitsOpenStreamsAndNoticesASilentDisconnect() {
    followSilentLog();
    List<Lines> open = IntStream.range(0, 50).mapToObj(_ -> admin.open(LOG_PATH)).toList();
    try {
      assertThat(open).allMatch(stream -> stream.status() == 200);
      assertThat(admin.get("/stream").problem(Reason.RATE_LIMITED)).contains("50 open streams");
      admin.get("/me").ok();
      assertThat(fixture.user(admin, "bob").get("/openapi.yaml").status()).isEqualTo(200);
    } finally {
      open.forEach(Lines::close);
    }

    await()
        .untilAsserted(() ->
            assertThat(
                    admin
                        .atPort(fixture.hub.adminPort())
                        .sendToOrigin("GET", "/metrics", null)
                        .text())
                .contains("upm_hub_open_streams 0.0\n"));
  }

  @Test
  void aStreamThatFailsIsAProblemOrIsCutOff() {
    fixture.features.log =
        _ -> {
          throw ApiProblem.notFound("Unit", "orders-0");
        };
    admin.get(LOG_PATH).problem(Reason.NOT_FOUND);

    fixture.features.log =
        output -> {
          output.write("first\n".getBytes(UTF_8));
          output.flush();
          throw new ApiProblem(Reason.CLUSTER_UNAVAILABLE, "It is down.");
        };
    assertThatThrownBy(() -> admin.get(LOG_PATH)).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void aStreamThatIsNotSentStillReleasesItsSource() {
    var released = new AtomicBoolean();
    fixture.features.log =
        _ -> {
          try {
            new CountDownLatch(1).await();
          } finally {
            released.set(true);
          }
        };

    assertThat(admin.sendToOrigin("HEAD", "/api/v1" + LOG_PATH, null).status()).isEqualTo(200);

    await().untilTrue(released);
  }

  @Test
  void stoppingTheHubEndsItsStreams() {
    try (Lines events = admin.open("/stream")) {
      events.awaitKey("all");
      fixture.close();
      events.awaitEnd();
    }
  }

  private void followSilentLog() {
    fixture.features.log =
        output -> {
          output.write("first\n".getBytes(UTF_8));
          output.flush();
          new CountDownLatch(1).await();
        };
  }
}
