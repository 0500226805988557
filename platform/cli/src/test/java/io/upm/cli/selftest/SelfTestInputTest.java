package io.upm.cli.selftest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStoreSpec;
import io.upm.api.EngineSpec;
import io.upm.cli.support.CliException;
import io.upm.spi.action.BackupProfile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Checks the options, and what the self-test derives from an engine's description. */
class SelfTestInputTest {
  private static final List<String> TWO_ENGINES = List.of("acme", "other");

  @Test
  void valueGoesOnlyToItsEngine() {
    SelfTestSetOptions options = parse("--version", " ACME = 1.2 ", "--storage-class", "fast");
    assertThat(options.createOptions("acme", TWO_ENGINES))
        .containsExactly("--version=1.2", "--storage-class=fast");
    assertThat(options.createOptions("other", TWO_ENGINES)).containsExactly("--storage-class=fast");
    assertThat(parse("--image", "acme:1").createOptions("acme", List.of("acme")))
        .containsExactly("--image=acme:1");
  }

  @ParameterizedTest
  @CsvSource({"--version, 1.2", "--image, third=acme:1", "--edition, acme=", "--memory, acme=much"})
  void refusesAmbiguousAndInvalidValues(String option, String value) {
    assertThatThrownBy(() -> parse(option, value).createOptions("acme", TWO_ENGINES))
        .isInstanceOf(CliException.class)
        .hasMessageContaining(option);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "default", "upm-selftest-", "upm-selftest-0123abcd/../shop"})
  void cleansUpNoOtherNamespaceOrFolder(String name) {
    assertThatThrownBy(() -> SelfTestNamespace.requireOwnName(name))
        .hasMessageContaining("is not the namespace of a self-test");
  }

  @Test
  void skipsWhatTheEngineOrTheStoreCannotDo() {
    EngineSpec engine =
        Serialization.unmarshal(
            """
            displayName: Acme
            actions:
              - {name: dump, schema: {properties: {encryption: {}}}}
              - {name: snapshot, schema: {properties: {}}}
            """,
            EngineSpec.class);
    var encrypted = new BackupStoreSpec("backups", null, null, null, null, null, "AES256");
    SelfTestPlan plan = SelfTestPlan.of(engine, Optional.of(encrypted));
    Optional<BackupProfile> dump = Optional.of(BackupProfile.withoutLogs("dump"));
    assertThat(plan.units()).isOne();
    assertThat(plan.failoverObstacle()).contains("UPM has no replication for Acme.");
    assertThat(plan.backupObstacle(dump)).isEmpty();
    assertThat(plan.backupObstacle(Optional.empty())).contains("UPM has no backups for Acme.");
    assertThat(
            plan.backupObstacle(Optional.of(BackupProfile.withoutLogs("snapshot"))).orElseThrow())
        .contains("with encryption");
    assertThat(SelfTestPlan.of(engine, Optional.empty()).backupObstacle(dump).orElseThrow())
        .contains("add --store");
  }

  private static SelfTestSetOptions parse(String... arguments) {
    return CommandLine.populateCommand(new SelfTestSetOptions(), arguments);
  }
}
