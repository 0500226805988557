package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Performs a {@link WalkOperation} as a user does. Each method returns when the operation is done,
 * and throws if it was refused or failed.
 */
final class WalkCommands {
  static final String BACKUP_STORE = "walk";

  /** An operation may wait minutes for a gap between the bystanders' statements. */
  static final Duration DEADLINE_WITH_BYSTANDERS = Eventually.TIMEOUT.multipliedBy(2);

  private final ScenarioRun run;
  private final ScenarioSet set;
  private final WalkClient client;
  private final int units;
  private volatile boolean parametersSet;

  WalkCommands(ScenarioRun run, ScenarioSet set, WalkClient client) {
    this.run = run;
    this.set = set;
    this.client = client;
    this.units = set.units().size();
  }

  /** Returns the operations that this engine has for a set of this size. */
  Set<WalkOperation> supported() {
    return Stream.of(WalkOperation.values()).filter(this::supports).collect(Collectors.toSet());
  }

  private boolean supports(WalkOperation operation) {
    EngineAdapter engine = run.engine;
    return switch (operation) {
      case RESTART, HIBERNATION, PRIMARY_POD_LOSS -> true;
      case BACKUP -> engine.backupAction().value().isPresent();
      case LOG_ARCHIVING -> engine.logArchiving().value().isPresent();
      case SWITCHOVER -> units > 1 && run.upmChoosesPrimary();
      case SCALE_OUT -> engine.replication().value().isPresent();
      case SCALE_IN -> units > engine.minimumUnitsWithData();
      case REPLICA_STOP, REPLICA_POD_LOSS -> units > 1;
      case REBUILD -> units > 1 && run.namespace.actionsOf(set.type()).contains("clone");
      case PARAMETER_CHANGE -> engine.parameterSamples().value().isPresent();
      case PASSWORD_ROTATION -> engine.administrator().value().isPresent();
      case CERTIFICATE_ROTATION -> certificateSecret().isPresent();
      case DUMP -> supports(WalkOperation.BACKUP) && engine.dumpAction().value().isPresent();
      case VOLUME_REPLACEMENT -> new WalkVolumes(run, set).canBeReplaced(units);
    };
  }

  /**
   * @param primary the primary before the step
   * @param replica the replica that the operation concerns, if it concerns one
   */
  void perform(WalkOperation operation, String primary, String replica) throws Exception {
    switch (operation) {
      case BACKUP -> upm("backup", set.name());
      case LOG_ARCHIVING -> run.engine.logArchiving().require().run(set, primary);
      case SWITCHOVER -> upm("switchover", set.name(), "--to", replica);
      case RESTART -> upm("restart", set.name());
      case SCALE_OUT -> scaleTo(units + 1);
      case SCALE_IN -> scaleTo(run.engine.minimumUnitsWithData());
      case HIBERNATION -> upm("stop", set.name(), "--hibernate");
      case REPLICA_STOP -> upm("stop", "unit/" + replica);
      case REBUILD -> upm("rebuild", replica);
      case PARAMETER_CHANGE -> toggleParameters();
      case PASSWORD_ROTATION -> client.duringRotation(this::rotatePasswords);
      case CERTIFICATE_ROTATION -> rotateCertificate();
      case PRIMARY_POD_LOSS -> set.faults().killPodIfRunning(primary);
      case REPLICA_POD_LOSS -> set.faults().killPodIfRunning(replica);
      case DUMP -> dump(primary);
      case VOLUME_REPLACEMENT -> new WalkVolumes(run, set).replace();
    }
  }

  /**
   * Follows the advice of status, because UPM retries an abandoned switchover only after minutes.
   */
  void withdrawAbandonedSwitchover() {
    if (run.upmChoosesPrimary() && set.topologyStatus().findValue("abandonedSwitchover") != null) {
      upm("switchover", set.name(), "--to", set.primary());
    }
  }

  void startSet() {
    upm("start", set.name());
  }

  void scaleTo(int count) {
    upm("scale", set.name(), "--units", String.valueOf(count), "--yes");
  }

  /** Checks what an operation must have changed in the engine, once the set is healthy. */
  void verifyEffect(WalkOperation operation) {
    Optional<EngineAdapter.UnitOperation> check =
        switch (operation) {
          case PARAMETER_CHANGE ->
              run.engine
                  .parameterSamples()
                  .value()
                  .filter(_ -> parametersSet)
                  .map(EngineAdapter.ParameterSamples::assertInForce);
          case PASSWORD_ROTATION ->
              run.engine.administrator().value().map(EngineAdapter.Administrator::logIn);
          case CERTIFICATE_ROTATION -> run.engine.tlsHandshake().value();
          default -> Optional.empty();
        };
    for (String unit : set.units()) {
      check.ifPresent(effect ->
          Eventually.passes(
              "the %s is in force on %s".formatted(operation, unit), () -> effect.run(set, unit)));
    }
  }

  /** {@code upm backup} would choose a replica, where no writer could be blocked. */
  private void dump(String unit) {
    String name = "dump-" + UUID.randomUUID().toString().substring(0, 8);
    String action = run.engine.dumpAction().require();
    run.namespace.apply(
        "Backup",
        name,
        Map.of(
            "spec",
            Map.of("unit", unit, "type", set.type(), "action", action, "store", BACKUP_STORE)));
    JsonNode status = run.namespace.awaitEnd("Backup", name, DEADLINE_WITH_BYSTANDERS);
    assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("Succeeded");
  }

  private void toggleParameters() {
    var arguments = new ArrayList<>(List.of("set", set.name()));
    run.engine
        .parameterSamples()
        .require()
        .accepted()
        .forEach(
            (name, value) -> arguments.add(parametersSet ? "--unset=" + name : name + "=" + value));
    boolean changed = !parametersSet;
    upm(arguments.toArray(String[]::new));
    parametersSet = changed;
  }

  private void rotatePasswords() {
    set.manifest.passwords.replaceAll(
        (_, _) -> "Walk-" + UUID.randomUUID().toString().substring(0, 13));
    set.applySecret(set.manifest.secretName(), set.manifest.passwords);
    Eventually.passes(
        "the new password is accepted",
        () -> run.engine.administrator().require().logIn().run(set, run.engine.primary(set)));
  }

  /**
   * Has UPM issue a certificate, as for a renewal. A cluster's certificate ignores {@code
   * spec.tls}.
   */
  private void rotateCertificate() {
    String secret = certificateSecret().orElseThrow();
    String before = set.secretValue(secret, "tls.crt");
    if (secret.endsWith("-server-tls")) {
      run.namespace.patch(
          "UnitSet",
          set.name(),
          Map.of(
              "spec", Map.of("tls", Map.of("hosts", List.of(UUID.randomUUID() + ".example.com")))));
    } else {
      run.namespace.delete("Secret", secret);
    }
    Eventually.holds(
        "a new certificate is issued", () -> !set.secretValue(secret, "tls.crt").equals(before));
    set.refreshMountedSecrets();
  }

  private Optional<String> certificateSecret() {
    return Stream.of("-server-tls", "-cluster-tls")
        .map(suffix -> set.name() + suffix)
        .filter(secret -> !run.namespace.get("Secret", secret).isMissingNode())
        .findFirst();
  }

  private void upm(String... arguments) {
    run.engine.operate(set, arguments).requireSuccess();
  }
}
