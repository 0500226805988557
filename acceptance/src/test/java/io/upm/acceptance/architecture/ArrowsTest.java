package io.upm.acceptance.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The dependencies between modules: plugins → SPI ← host ← runtime, agent; and API ← view ← runtime
 * ← tool.
 */
class ArrowsTest {
  private static JavaClasses upm;

  @BeforeAll
  static void importClasses() {
    upm =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.upm");
  }

  @Test
  void spiNeedsNothingButAnnotationsAndSlf4j() {
    classes()
        .that()
        .resideInAPackage("io.upm.spi..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "io.upm.spi..",
            "java..",
            "org.slf4j..",
            "com.fasterxml.jackson.annotation..",
            "jakarta.validation..",
            "org.jspecify..")
        .check(upm);
  }

  @Test
  void pluginsSeeTheSpiAndNeitherKubernetesNorGrpcNorTheirHosts() {
    noClasses()
        .that()
        .resideInAPackage("io.upm.plugin..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.fabric8..",
            "io.javaoperatorsdk..",
            "io.grpc..",
            "org.pf4j..",
            "io.upm.host..",
            "io.upm.api..",
            "io.upm.operations..",
            "io.upm.cli..",
            "io.upm.runtime..",
            "io.upm.agent..",
            "io.upm.testkit..")
        .check(upm);
  }

  @Test
  void hostKnowsNeitherKubernetesNorGrpcNorItsUsers() {
    noClasses()
        .that()
        .resideInAPackage("io.upm.host..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.fabric8..",
            "io.javaoperatorsdk..",
            "io.grpc..",
            "io.upm.api..",
            "io.upm.operations..",
            "io.upm.cli..",
            "io.upm.runtime..",
            "io.upm.agent..",
            "io.upm.plugin..")
        .check(upm);
  }

  @Test
  void runtimeKnowsNoPluginAndOfTheAgentOnlyItsProtocol() {
    noClasses()
        .that()
        .resideInAPackage("io.upm.runtime..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.upm.plugin..", "io.upm.testkit..", "io.upm.cli..", "picocli..")
        .check(upm);
    noClasses()
        .that()
        .resideInAPackage("io.upm.runtime..")
        .should()
        .dependOnClassesThat(
            com.tngtech.archunit.base.DescribedPredicate.describe(
                "are the agent's own",
                type ->
                    type.getPackageName().startsWith("io.upm.agent")
                        && !type.getPackageName().startsWith("io.upm.agent.protocol")))
        .check(upm);
  }

  @Test
  void agentKnowsNoPluginNoKubernetesAndNoRuntime() {
    noClasses()
        .that()
        .resideInAPackage("io.upm.agent..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.upm.plugin..",
            "io.upm.api..",
            "io.upm.operations..",
            "io.upm.cli..",
            "io.upm.runtime..",
            "io.upm.testkit..",
            "io.fabric8..",
            "io.javaoperatorsdk..")
        .check(upm);
  }

  @Test
  void testkitKnowsNeitherRuntimeNorAgent() {
    noClasses()
        .that()
        .resideInAPackage("io.upm.testkit..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.upm.api..",
            "io.upm.operations..",
            "io.upm.cli..",
            "io.upm.runtime..",
            "io.upm.agent..",
            "io.upm.plugin..")
        .check(upm);
  }

  @Test
  void apiNeedsOnlyTheKubernetesModel() {
    classes()
        .that()
        .resideInAPackage("io.upm.api..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "io.upm.api..",
            "java..",
            "javax.net.ssl..",
            "io.fabric8..",
            "com.fasterxml.jackson..",
            "org.jspecify..")
        .check(upm);
  }

  /** This lets any client use the view module, and keeps plugin code out of it. */
  @Test
  void viewNeedsOnlyTheApiAndTheKubernetesClient() {
    classes()
        .that()
        .resideInAPackage("io.upm.operations..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "io.upm.operations..",
            "io.upm.api..",
            "io.upm.records..",
            "io.upm.spi",
            "io.upm.spi.store..",
            "io.upm.spi.activity..",
            "io.upm.spi.capability..",
            "io.upm.spi.config..",
            "io.upm.spi.engine..",
            "java..",
            "javax..",
            "software.amazon.awssdk..",
            "com.azure.core..",
            "com.azure.storage..",
            "reactor.core..",
            "io.fabric8..",
            "com.fasterxml.jackson..",
            "org.jspecify..")
        .check(upm);
  }

  /**
   * The tool plans, explains and packages plugins with the runtime's code. It runs no controller.
   * It also shares the fake API server for training runs.
   */
  @Test
  void toolUsesOnlyTheListedPackagesOfTheRuntime() {
    noClasses()
        .that()
        .resideInAPackage("io.upm.cli..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.upm.runtime..")
                .and(
                    not(
                        resideInAnyPackage(
                            "io.upm.runtime.plan..",
                            "io.upm.runtime.preflight..",
                            "io.upm.runtime.engine..",
                            "io.upm.runtime.publish..",
                            "io.upm.runtime.train..",
                            "io.upm.runtime.snapshot..",
                            "io.upm.runtime.plugin.."))))
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.upm.plugin..",
            "io.upm.agent..",
            "io.upm.testkit..",
            "io.javaoperatorsdk..",
            "io.grpc..")
        .check(upm);
  }

  @Test
  void decisionsArePure() {
    noClasses()
        .that()
        .haveNameMatching("io\\.upm\\..*\\.(Decide\\w*|\\w*Decision|\\w*Decider)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.fabric8.kubernetes.client..", "java.net..", "java.sql..", "org.slf4j..")
        .orShould()
        .callMethod(Instant.class, "now")
        .orShould()
        .callMethod(Clock.class, "instant")
        .orShould()
        .callMethod(System.class, "getenv", String.class)
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .check(upm);
  }

  /** Each package is its own slice, including a module's root package and nested packages. */
  @ParameterizedTest
  @ValueSource(strings = {"io.upm.operations..", "io.upm.runtime..", "io.upm.cli.."})
  void packagesAreFreeOfCycles(String module) {
    slices()
        .matching("io.upm.(**)")
        .should()
        .beFreeOfCycles()
        .check(upm.that(resideInAPackage(module)));
  }
}
