package io.upm.hub.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.link.GatewayResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AccessReviewsTest {
  private final AtomicBoolean bound = new AtomicBoolean(true);
  private final AtomicBoolean reachable = new AtomicBoolean(true);
  private final AccessReviews reviews =
      new AccessReviews(_ -> GatewayResponse.of(200, bound.toString()), reachable::get, () -> {});

  @Test
  void cachesAnAnswer() {
    assertThat(mayView()).isTrue();
    bound.set(false);

    assertThat(mayView()).isTrue();
  }

  @Test
  void keepsNoAnswerThatTheApiServerGaveBeforeItNoticedARevocation() {
    reviews.expire();
    assertThat(mayView()).isTrue();
    bound.set(false);

    assertThat(mayView()).isFalse();
  }

  @Test
  void aRightThatWasRevokedDoesNotReturnInAnOutage() {
    assertThat(mayView()).isTrue();
    bound.set(false);

    reviews.confirmViewGrants(Duration.ZERO);

    await().untilAsserted(() -> assertThat(reviews.viewGrants()).isEmpty());
    reachable.set(false);
    assertThat(mayView()).isFalse();
  }

  @Test
  void aRestoredRightHoldsOnlyUntilTheClusterCanBeAsked() {
    reachable.set(false);
    bound.set(false);
    assertThat(mayView()).isFalse();

    reviews.restore(
        List.of(new AccessReviews.ViewGrant("vera", List.of("users"), "shop", Instant.now())));

    assertThat(mayView()).isTrue();
    reachable.set(true);
    assertThat(mayView()).isFalse();
  }

  @Test
  void administratorsMayOnlyViewAClusterThatCouldNeverBeAsked() {
    var admin = new Caller("ann", List.of(Caller.ADMINISTRATORS), "session", "::1");
    reachable.set(false);

    assertThat(reviews.permissions(admin, HubPermission.Scope.PROJECT, "shop"))
        .containsExactly(HubPermission.VIEW);
  }

  private boolean mayView() {
    return reviews.allows(
        new Caller("vera", List.of(), "session", "::1"), HubPermission.VIEW, "shop");
  }
}
