package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubPermission;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HubReplicasTest extends WithRunningHub {
  @Test
  void replicasShareTheirListNoticesAndSecrets() {
    String first = fixture.database.replicas().self();
    var notices = new CopyOnWriteArrayList<ChangeFeed.Notice>();
    fixture.features.feed.subscribe(notices::add);

    try (var second = new HubFixture(data)) {
      Set<String> both = Set.of(first, second.database.replicas().self());
      assertThat(second.database.replicas().running()).isEqualTo(both);
      await().until(() -> fixture.database.replicas().running().equals(both));
      assertThat(second.database.secrets().open(fixture.database.secrets().seal("pässword")))
          .isEqualTo("pässword");

      second.features.feed.publishStoreChange("private", HubPermission.READ_AUDIT, List.of("bob"));
      await().until(() -> !notices.isEmpty());
    }

    await().until(() -> fixture.database.replicas().running().equals(Set.of(first)));
    assertThat(notices).extracting(ChangeFeed.Notice::key).containsExactly("private");
    assertThat(
            Stream.of(caller("bob"), caller("eve"), caller("ada", Caller.ADMINISTRATORS))
                .filter(notices.getFirst().audience()))
        .extracting(Caller::name)
        .containsExactly("bob", "ada");
  }

  @Test
  void aRequestThatDiedWithItsReplicaIsNotRepeated() {
    HubTestClient keyed = admin.withHeader("Idempotency-Key", "once");
    try (var dying = new HubFixture(data)) {
      dying.features.duringChange = dying.database::close;
      createProject(keyed.atPort(dying.hub.port()), "shop").ok();
    }

    assertThat(createProject(keyed, "shop").problem(Reason.CONFLICT)).contains("was interrupted");
    assertThat(fixture.features.projects).isEmpty();
  }

  private static Caller caller(String name, String... groups) {
    return new Caller(name, List.of(groups), "session", "");
  }
}
