package io.upm.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.BackupStoreSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallSpec.SecretReference;
import io.upm.api.TestManifests;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoreCallsTest {
  private static final BackupStoreSpec STORE =
      new BackupStoreSpec(
          "b-1", null, "https://s3", null, new SecretReference("keys"), "GZIP", "AES256");

  @Test
  void anActionGetsTheParametersThatItHas() {
    GrpcCallSpec call =
        StoreCalls.resolve(
            call("{source: x}", null), STORE, Set.of("source", "endpoint", "region"));

    assertThat(call.parameterTree())
        .isEqualTo(TestManifests.tree("{source: x, endpoint: 'https://s3'}"));
    assertThat(call.secretName()).contains("keys");
  }

  @Test
  void theCallsOwnValuesWin() {
    GrpcCallSpec call =
        StoreCalls.resolve(
            call("{endpoint: 'http://near'}", new SecretReference("own")),
            STORE,
            Set.of("destination", "endpoint", "compression"));

    assertThat(call.parameterTree())
        .isEqualTo(
            TestManifests.tree(
                "{destination: 's3://b-1/', endpoint: 'http://near', compression: gzip}"));
    assertThat(call.secretName()).contains("own");
  }

  @Test
  void encryptionIsNeverDroppedSilently() {
    assertThat(StoreCalls.checkEncryption("spec.store", "s3", STORE, Set.of("destination")))
        .isPresent();
    assertThat(
            StoreCalls.checkEncryption(
                "spec.store", "s3", STORE, Set.of("destination", "encryption")))
        .isEmpty();
    assertThat(StoreCalls.checkEncryption("spec.store", "s3", STORE, Set.of("source"))).isEmpty();
  }

  @Test
  void aStoreAsOfATimeIsOnlyRead() {
    BackupStoreSpec view =
        new JsonMapper()
            .convertValue(
                TestManifests.tree("{bucket: b-1, asOf: '2026-11-22T14:00:00Z'}"),
                BackupStoreSpec.class);

    assertThat(
            StoreCalls.checkEncryption(
                "spec.store", "s3", view, Set.of("destination", "encryption")))
        .hasValueSatisfying(problem -> assertThat(problem.allowed()).contains("read-only"));
    assertThat(StoreCalls.checkEncryption("spec.store", "s3", view, Set.of("source"))).isEmpty();
    assertThat(view.agentOptions()).contains("{\"asOf\":\"2026-11-22T14:00:00Z\"}");
  }

  private static GrpcCallSpec call(String parameters, @Nullable SecretReference secret) {
    return new GrpcCallSpec(
            "db-0", "acme", "copy", TestManifests.tree(parameters), secret, null, null, null, null)
        .withStore("s3");
  }
}
