package io.upm.runtime.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.DatabaseUser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseOwnersTest {
  @ParameterizedTest
  @CsvSource({"Failed, true", "Invalid, true", "Waiting, false", "Applying, false"})
  void aDatabaseFailsWithItsOwner(String reason, boolean failed) {
    DatabaseUser owner =
        Serialization.unmarshal(
            """
            metadata: {name: app}
            spec: {unitSet: orders}
            status: {conditions: [{type: Ready, status: "False", reason: %s, message: why}]}
            """
                .formatted(reason),
            DatabaseUser.class);

    ClientAccess.Outcome outcome = DatabaseOwners.stateOf(owner);

    assertThat(outcome.awaited()).contains("its owner, DatabaseUser app, is not ready: why");
    assertThat(outcome.failed()).isEqualTo(failed);
  }
}
