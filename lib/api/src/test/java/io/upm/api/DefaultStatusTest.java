package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class DefaultStatusTest {
  @Test
  void theDefaultOfTheCrdReadsAsNoStatus() {
    assertThat(read("{\"observedGeneration\": -1}").getStatus()).isNull();
    assertThat(read("{\"observedGeneration\": 1}").getStatus()).isNotNull();
  }

  @Test
  void whatAnotherOperatorAddsToTheDefaultIsKept() {
    assertThat(read("{\"observedGeneration\": -1, \"units\": 2}").getStatus().units()).isEqualTo(2);
  }

  private static UnitSet read(String status) {
    return new KubernetesSerialization(
            new ObjectMapper().registerModule(new VersionSkewModule()),
            /* searchClassloaders= */ false)
        .unmarshal("{\"status\": " + status + "}", UnitSet.class);
  }
}
