package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.testkit.engine.LocalImages;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A set of controllers has no broker, so the admin client must find the active controller. */
class DedicatedControllersIT {
  static List<String> images() {
    return new LocalImages("kafka").oldestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void votersAreAdded(String image) {
    try (var quorum = new KafkaFixture(image, "quorum", KafkaEngine.CONTROLLERS, _ -> {})) {
      quorum.scale(3);

      assertThat(quorum.report().message()).contains("3 voters");
    }
  }
}
