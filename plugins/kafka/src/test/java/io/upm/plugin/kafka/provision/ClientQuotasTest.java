package io.upm.plugin.kafka.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientQuotasTest {
  @ParameterizedTest
  @CsvSource({"10Mi, 10485760", "10 MB, 10485760", "1.5M, 1572864", "500, 500", "500 B, 500"})
  void aRateIsASize(String typed, double bytes) {
    assertThat(KafkaUserPermissions.quota("producer_byte_rate", typed).value()).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0Mi", "-1", "fast"})
  void anyOtherRateIsRefused(String typed) {
    assertThatThrownBy(() -> new ApplyKafkaUser.ClientQuotas(null, typed, null, null))
        .hasMessageContainingAll("consumerByteRate", "10Mi");
  }
}
