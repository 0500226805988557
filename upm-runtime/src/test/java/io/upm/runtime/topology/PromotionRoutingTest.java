package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.routing.WriteGate.Promotion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PromotionRoutingTest {
  private final List<Promotion> updates = new ArrayList<>();
  private boolean oldPrimaryIsBack;
  private Promotion writableAfter = Promotion.IN_PROGRESS;
  private final PromotionRouting routing =
      new PromotionRouting(Optional.of("b"), () -> oldPrimaryIsBack, this::update);

  private void update(Promotion promotion) {
    updates.add(promotion);
    if (promotion == writableAfter) {
      routing.onWritable("b");
    }
  }

  @Test
  void routesWhenThePrimaryIsWritableAlthoughTheStepContinues() throws InterruptedException {
    routing.run(Duration.ZERO);

    assertThat(updates).containsExactly(Promotion.IN_PROGRESS, Promotion.DONE);
  }

  @Test
  void withdrawsAnOldPrimaryThatRestartsDuringThePromotion() throws InterruptedException {
    oldPrimaryIsBack = true;
    writableAfter = Promotion.DELAYED;

    routing.run(Duration.ZERO);

    assertThat(updates).containsExactly(Promotion.IN_PROGRESS, Promotion.DELAYED, Promotion.DONE);
  }

  @Test
  void aStepThatDoesNotMakeThePrimaryWritableGrantsNothing() throws InterruptedException {
    writableAfter = Promotion.DONE;
    routing.onWritable("c");
    routing.onStepEnded();

    routing.run(Duration.ZERO);

    assertThat(updates).containsExactly(Promotion.IN_PROGRESS);
  }
}
