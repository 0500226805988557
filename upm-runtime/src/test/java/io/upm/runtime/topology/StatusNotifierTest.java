package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.catalog.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StatusNotifierTest {
  private static final ObjectKey SHOP = new ObjectKey("db", "shop");
  private static final ObjectKey BANK = new ObjectKey("db", "bank");

  private final List<ObjectKey> notified = new ArrayList<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private final StatusNotifier notifier = new StatusNotifier(notified::add, delayed::add);

  @Test
  void changesDuringAnOperationAreNotifiedLaterAndTogether() {
    notifier.onStatusChanged(SHOP, /* duringOperation= */ true);
    notifier.onStatusChanged(SHOP, /* duringOperation= */ true);
    notifier.onStatusChanged(BANK, /* duringOperation= */ false);
    assertThat(notified).containsExactly(BANK);

    delayed.removeFirst().run();
    assertThat(notified).containsExactly(BANK, SHOP);
    assertThat(delayed).isEmpty();

    notifier.onStatusChanged(SHOP, /* duringOperation= */ true);
    assertThat(delayed).as("a later change isn't lost").hasSize(1);
  }
}
