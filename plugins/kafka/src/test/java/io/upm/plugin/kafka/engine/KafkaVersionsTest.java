package io.upm.plugin.kafka.engine;

import static io.upm.spi.engine.EngineVersion.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kafka.KafkaPlugin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaVersionsTest {
  @ParameterizedTest
  @CsvSource({"21,4.4.0,3.9", "25,4.4.0,4.0", "27,4.1.2,4.1", "33,4.1.0,4.1", "40,4.7.1,4.7"})
  void aFeatureLevelNeedsTheReleaseThatIntroducedIt(int level, String node, String release) {
    assertThat(MetadataVersionFile.releaseOf(level, parse(node))).hasToString(release);
  }

  @ParameterizedTest
  @CsvSource({"3.9.2,4.0.0,true", "4.1.0,4.2.0,true", "4.1.0,4.1.2,false", "4.4.0,3.9.2,false"})
  void onlyALaterMinorReleaseIsIrreversible(String from, String to, boolean irreversible) {
    assertThat(new KafkaPlugin().isIrreversibleUpgrade(parse(from), parse(to)))
        .isEqualTo(irreversible);
  }

  @Test
  void refusesAnImageThatNeedsNewerMetadata() {
    String image = "Kafka 4.9.0 reads metadata from 4.0-IV3";

    KafkaImageCheck.requireReadableMetadata(image, parse("4.0.1"));
    assertThatThrownBy(() -> KafkaImageCheck.requireReadableMetadata(image, parse("3.9.2")))
        .hasMessageContaining("Upgrade to 4.0 first");
  }
}
