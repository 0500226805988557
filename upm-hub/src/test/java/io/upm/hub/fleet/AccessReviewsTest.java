package io.upm.hub.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.link.GatewayResponse;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AccessReviewsTest {
  private final AtomicBoolean bound = new AtomicBoolean(true);
  private final AccessReviews reviews =
      new AccessReviews(_ -> GatewayResponse.of(200, bound.toString()), () -> true, () -> {});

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

  private boolean mayView() {
    return reviews.allows(
        new Caller("vera", List.of(), "session", "::1"), HubPermission.VIEW, "shop");
  }
}
