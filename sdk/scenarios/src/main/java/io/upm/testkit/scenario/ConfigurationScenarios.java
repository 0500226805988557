package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;

/** Scenarios 5, 11 and 12 check parameters, certificates and defaults. */
interface ConfigurationScenarios {
  @Scenario(
      id = "5a",
      action =
          "sets a parameter that breaks logins or the next start, restarts a unit, and reverts it",
      result = "It is refused by name, or the revert heals.",
      needs = Prerequisite.BREAKING_PARAMETERS)
  @Order(50)
  default void revertingABreakingParameterHeals(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    new TreeMap<>(run.engine.breakingParameters().require())
        .forEach((name, value) -> {
          String unit = set.replicaOrOnlyUnit();
          Optional<String> refusal = trySetting(set, name, value);
          if (refusal.isPresent()) {
            assertThat(refusal.get()).contains(name);
          } else {
            set.awaitProblem(name);
            set.assertNoDataLossOffered();
            set.faults().restartPod(unit);
            Eventually.holds(unit + " has tried to start", () -> hasTriedToStart(run, unit));
          }
          set.revertParameter(name);
          Eventually.holds(
              "the revert has healed the set",
              () -> {
                set.followAdviceIfGiven("^upm restart unit/");
                return run.engine.status(set).exitCode() == 0;
              });
          set.verifyHealthyWithAllData();
        });
  }

  @Scenario(
      id = "5b",
      action = "puts a broken key into the certificate's Secret, restarts a unit, and reverts it",
      result = "The unit keeps serving TLS, and status names the key until the revert.",
      needs = Prerequisite.TLS)
  @Order(2)
  default void brokenCertificateIsReportedAndTheRevertHeals(ScenarioRun run, @TempDir Path folder)
      throws Exception {
    TestCertificate.make(folder).write(folder);
    String certificate = Files.readString(folder.resolve("tls.crt"));
    var good =
        Map.of(
            "tls.crt",
            certificate,
            "ca.crt",
            certificate,
            "tls.key",
            Files.readString(folder.resolve("tls.key")));
    ScenarioSet set = run.defineSmallSet("secure");
    set.applySecret("tls", good);
    set.manifest.setField("certificateSecret", Map.of("name", "tls", "organization", "Example"));
    set.create();
    set.verifyHealthyWithAllData();

    set.applySecret(
        "tls", Map.of("tls.crt", certificate, "ca.crt", certificate, "tls.key", "not a key"));
    String unit = set.replicaOrOnlyUnit();
    set.faults().restartPod(unit);
    Eventually.passes(
        unit + " serves TLS", () -> run.engine.tlsHandshake().require().run(set, unit));
    set.awaitProblem("tls.key");
    set.writeSome();

    set.applySecret("tls", good);
    set.verifyHealthyWithAllData();
  }

  @Scenario(
      id = "11",
      action = "sets parameters as the engine's manual spells them",
      result =
          "They are in force after the advised restart. For those that UPM owns, the refusal says so.",
      needs = Prerequisite.PARAMETERS)
  @Order(110)
  default void parametersOfTheManualAreAcceptedUnlessUpmOwnsThem(ScenarioRun run)
      throws IOException {
    ScenarioSet set = run.sharedSet();
    EngineAdapter.ParameterSamples samples = run.engine.parameterSamples().require();
    for (String name : samples.owned()) {
      // Without the admission webhook, the refusal is in status.
      assertThat(trySetting(set, name, "1").orElseGet(() -> set.awaitProblem(name)))
          .contains(name, "UPM sets it");
      set.revertParameter(name);
    }

    samples.accepted().forEach(set.manifest::setParameter);
    set.applySpec();
    try (var writer = set.startWriter()) {
      set.followAdvice("^upm restart unitset/");
      writer.awaitMoreWrites();
    }
    set.verifyHealthyWithAllData();
    for (String unit : set.units()) {
      Eventually.passes(
          "the parameters are in force on " + unit, () -> samples.assertInForce().run(set, unit));
    }
  }

  @Scenario(
      id = "12",
      action = "keeps the defaults",
      result =
          "Logs and memory have limits. Only declared ports are open, and no process has a password in its arguments or environment.")
  @Order(5)
  default void defaultsAreBoundedAndClosed(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    for (String unit : set.units()) {
      run.engine.assertSafeDefaults(set, unit);
      List<Integer> declared =
          run.namespace.get("Pod", unit).path("spec").findValues("containerPort").stream()
              .map(JsonNode::asInt)
              .toList();
      assertThat(ListeningPorts.parse(set.exec(unit, "sh", "-c", "cat /proc/net/tcp*")))
          .as("open ports of %s", unit)
          .isNotEmpty()
          .isSubsetOf(declared);
      // A process may end while the files are read.
      String processes =
          set.exec(
              unit, "sh", "-c", "cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null; true");
      assertThat(processes).contains("UPM_");
      set.manifest.passwords.forEach((key, password) ->
          assertThat(processes.contains(password))
              .as("a process shows the password of %s", key)
              .isFalse());
    }
  }

  /** Returns the API server's message if it refuses the parameter. */
  private static Optional<String> trySetting(ScenarioSet set, String name, String value) {
    set.manifest.setParameter(name, value);
    return set.tryApplyingSpec();
  }

  private static boolean hasTriedToStart(ScenarioRun run, String unit) {
    return run.namespace
        .get("Unit", unit)
        .at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals("EngineRunning"))
        .anyMatch(condition ->
            condition.path("status").asText().equals("True")
                || condition.path("reason").asText().matches("Crashed|Blocked"));
  }
}
