package io.upm.runtime.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.DoubleNode;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.unitset.SetValidation;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each invalid spec gets one message with the field, the value and what is allowed. */
class SetRulesTest {
  private static final Map<String, Set<String>> SECRETS =
      Map.of(
          "db-secret", Set.of("boss", "root", "replication"),
          "empty", Set.of(),
          "cipher", Set.of("AES_SECRET_KEY"),
          "tls", Set.of("tls.crt", "tls.key"));

  @ParameterizedTest
  @MethodSource("io.upm.runtime.validation.BadSets#all")
  void reportsFieldValueAndWhatIsAllowed(BadSets.Row row) {
    List<Problem> problems = check(row.changes().toArray(String[]::new));

    assertThat(problems)
        .anySatisfy(problem -> {
          assertThat(problem.field()).isEqualTo(row.field());
          assertThat(problem.value()).isEqualTo(row.value());
          assertThat(problem.allowed()).contains(row.allowed());
        });
    assertThat(problems).as("no problem is told twice").doesNotHaveDuplicates();
    assertThat(problems)
        .allSatisfy(problem -> assertThat(problem.sentence()).doesNotContain("\n", "null"));
  }

  @Test
  void judgesEnoughMistakes() {
    assertThat(BadSets.all().count()).isGreaterThanOrEqualTo(150);
  }

  @ParameterizedTest
  @MethodSource("io.upm.runtime.validation.GoodSets#all")
  void findsNothingWrongWithWhatIsAllowed(List<String> changes) {
    assertThat(check(changes.toArray(String[]::new))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.20", "2", "true", "{a: b}", "[1]"})
  void aVersionThatIsNoStringIsRefusedWithTheAdviceToQuoteIt(String version) {
    assertThat(check("spec/version=" + version))
        .singleElement()
        .satisfies(problem -> assertThat(problem.sentence()).contains("spec.version", "in quotes"));
  }

  @Test
  void cpuMayBeAFraction() {
    assertThat(check("spec/resources/requests/cpu=0.1", "spec/resources/limits/cpu=1.5")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"''", "true", "{a: b}", "[1]", "-0.5", "1.0e+300"})
  void anyOtherValueOfCpuIsReadAndRefused(String cpu) {
    assertThat(check("spec/resources/requests/cpu=" + cpu))
        .extracting(Problem::field)
        .containsExactly("spec.resources.requests.cpu");
  }

  @Test
  void reportsAllProblemsAtOnce() {
    List<Problem> problems =
        check(
            "spec/units=0", "spec/version='9'", "spec/storages/0/size=10GB", "spec/secret/name=no");

    assertThat(problems)
        .extracting(Problem::field)
        .contains("spec.units", "spec.version", "spec.storages.data.size", "spec.secret.name");
  }

  @Test
  void reportsEveryParameterAndOfWhatTheConfigurationLacks() {
    assertThat(
            check(
                "spec/parameters={max_link: 7, buffer: some, verbose: 'ON'}",
                "spec/resources={limits: {memory: 400Mi}}"))
        .extracting(Problem::field)
        .containsExactlyInAnyOrder(
            "spec.parameters", "spec.parameters.buffer", "spec.resources.limits.memory");
  }

  @Test
  void reportsWhatTheConfigurationLacksBesideWhatHasNothingToDoWithIt() {
    assertThat(
            check(
                "metadata/name=db-",
                "spec/edition=../x",
                "spec/resources={limits: {memory: 400Mi}}"))
        .extracting(Problem::field)
        .containsExactlyInAnyOrder("metadata.name", "spec.edition", "spec.resources.limits.memory");
  }

  @Test
  void takesSmallNumbersAsTheyWereWritten() {
    var catalog = new AcmeEngine().parameters(EngineVersion.parse("1.2"));

    assertThat(
            ParameterValues.text(
                Map.of("small", DoubleNode.valueOf(0.0001), "other", DoubleNode.valueOf(10.0)),
                catalog))
        .isEqualTo(Map.of("small", "0.0001", "other", "10.0"));
  }

  @Test
  void saysWhatToDoInsteadOfAParameterThatUsersKnowFromElsewhere() {
    assertThat(check("spec/parameters={home: /tmp}"))
        .extracting(Problem::sentence)
        .containsExactly("spec.parameters: \"home\" is not allowed: leave it out");
  }

  @Test
  void saysThatNoPluginIsInstalled() {
    UnitSet set = TestManifests.set();
    var subject =
        new SetSubject(
            "db",
            Map.of(),
            set.getSpec(),
            List.of(),
            Optional.empty(),
            SetSubject.Surroundings.UNKNOWN);

    assertThat(SetRules.check(subject))
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.type: \"acme\" is not allowed: no plugin is active, so no type is available;"
                + " \"upm plugin list\" shows why, and \"upm plugin install\" installs one");
  }

  @Test
  void takesOneUserForTwoAccountsWhereTheEngineDoes() {
    UnitSet set = TestManifests.set("spec/env/+={name: MON_USER, value: boss}");

    assertThat(problems(set, SetSubject.Surroundings.UNKNOWN)).isEmpty();
  }

  @Test
  void leavesSecretsToTheReconcilerWhenTheyWereNotRead() {
    UnitSet set = TestManifests.set("spec/secret/name=not-there-yet");

    assertThat(problems(set, SetSubject.Surroundings.UNKNOWN)).isEmpty();
  }

  private static List<Problem> check(String... changes) {
    return problems(
        TestManifests.set(changes),
        new SetSubject.Surroundings(
            Optional.of(SECRETS),
            Map.of("data", new SetSubject.ExistingVolume("9Gi", "standard"))));
  }

  private static List<Problem> problems(UnitSet set, SetSubject.Surroundings surroundings) {
    var engine = new AcmeEngine();
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    var subject =
        new SetSubject(
            set.getMetadata().getName(),
            annotations == null ? Map.of() : annotations,
            set.getSpec(),
            List.of("acme"),
            engine.find(set.getSpec().type()),
            surroundings);
    return switch (SetValidation.validate(set, subject, new TreeMap<>())) {
      case SetValidation.Verdict.Invalid wrong -> wrong.problems();
      case SetValidation.Verdict.Valid fine -> List.of();
    };
  }
}
