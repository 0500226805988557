package io.upm.plugin.kit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.PluginException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ParallelTransfersTest {
  @Test
  void resultsKeepTheirOrderWhenALaterTransferEndsFirst() {
    var second = new CompletableFuture<Integer>().orTimeout(1, TimeUnit.MINUTES);
    try (var transfers =
        new ParallelTransfers<Integer, Integer>(
            List.of(1, 2, 3).iterator(),
            2,
            item -> {
              if (item == 3) {
                throw PluginException.user("The file is missing.");
              }
              if (item == 1) {
                second.join();
              } else {
                second.complete(item);
              }
              return item;
            })) {
      assertThat(List.of(transfers.next(), transfers.next())).containsExactly(1, 2);
      assertThatThrownBy(transfers::next).hasMessage("The file is missing.");
    }
  }
}
