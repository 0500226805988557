package io.upm.runtime.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.validation.SetSubject.Surroundings;
import io.upm.spi.engine.RevisedDefault;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Warnings about a set without a topology, and checks of one that joins another. */
class ReviewWarningsTest {
  private final AcmeEngine engine = new AcmeEngine();
  private UnitSet stored = TestManifests.set("spec/units=1");
  private final AdmissionValidator review =
      new AdmissionValidator(
          TestManifests.SERIALIZATION,
          engine,
          (kind, spec) -> Optional.empty(),
          Set::of,
          new SetLookup() {
            @Override
            public Surroundings existingState(SetRef set) {
              return Surroundings.UNKNOWN;
            }

            @Override
            public Optional<UnitSet> find(SetRef set) {
              return Optional.of(stored).filter(_ -> set.equals(new SetRef("demo", "db")));
            }
          });

  @Test
  void refusesNewUnitsWithoutAModeAndWarnsOfExistingOnes() {
    ObjectNode request = creation();
    assertThat(review.validate(request).problems())
        .singleElement()
        .asString()
        .contains("spec.topology.mode", "pair, quorum", "ARCH_MODE", "single");
    assertThat(warnings("spec/env/+={name: ARCH_MODE, value: single}")).isEmpty();

    request.set("oldObject", TestManifests.tree(TestManifests.SET, "spec/units=1"));
    assertThat(review.validate(request).problems()).hasSize(1);

    request.set("oldObject", TestManifests.tree(TestManifests.SET, "spec/units=2"));
    assertThat(review.validate(request).warnings())
        .singleElement()
        .asString()
        .contains("3 units and no spec.topology");
  }

  @Test
  void anExposedSetGetsNoWarningIfItsDefaultsRequireTls() {
    engine.offers("1.2.3");
    String exposed = "spec/unitService={type: NodePort}";
    assertThat(warnings("spec/units=1", exposed)).anyMatch(one -> one.contains("without TLS"));

    engine.revise(
        new RevisedDefault("Tls", "It is on.", Map.of("verbose", "true")).preventing("It is off."));

    assertThat(warnings("spec/units=1", exposed)).isEmpty();
    assertThat(
            warnings(
                "spec/units=1", exposed, "metadata/annotations={upm.io/inherited-defaults: ''}"))
        .anyMatch(one -> one.contains("without TLS"));
  }

  @Test
  void warnsOfAnUnknownDefaultAlsoIfOnlyTheAnnotationChanges() {
    engine.revise(new RevisedDefault("Links", "It is on.", Map.of("max_links", "7")));
    String adopt = "metadata/annotations={upm.io/adopt-defaults: '%s'}";
    ObjectNode update = creation("spec/units=1", adopt.formatted("links,Lnks"));
    update.set("oldObject", TestManifests.tree(TestManifests.SET, "spec/units=1"));

    assertThat(review.validate(update).warnings())
        .singleElement()
        .asString()
        .contains("\"Lnks\"", "Links");
    assertThat(warnings("spec/units=1", adopt.formatted("links"))).isEmpty();
  }

  @Test
  void acceptsAnEndedSeriesWithAWarning() {
    engine.endsOn(LocalDate.EPOCH);

    AdmissionValidator.Verdict verdict = review.validate(creation("spec/units=1"));

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.warnings()).singleElement().asString().contains("end of life on 1970-01-01");
  }

  @Test
  void refusesASecondUnitWithoutAModeAndWarnsOfAThird() {
    String scale =
        """
        kind: {kind: Scale}
        namespace: demo
        name: db
        object: {spec: {replicas: 3}}
        oldObject: {spec: {replicas: %d}}
        """;

    assertThat(review.validate(TestManifests.tree(scale.formatted(1))).problems())
        .extracting("field")
        .containsExactly("spec.topology.mode");
    assertThat(review.validate(TestManifests.tree(scale.formatted(2))).warnings())
        .singleElement()
        .asString()
        .contains("3 units and no spec.topology");
  }

  @Test
  void refusesANewSetAndWarnsOfAnExistingOneWhenNothingAdvertisesTheExternalAddress() {
    String exposed = "spec/unitService={type: NodePort}";
    assertThat(warnings("spec/units=1", exposed)).isEmpty();

    engine.clientPort("outside");

    assertThat(warnings("spec/units=1", "spec/unitService={type: ClusterIP}")).isEmpty();
    assertThat(warnings("spec/topology={mode: pair}", exposed)).isEmpty();
    ObjectNode request = creation("spec/units=1", exposed);
    assertThat(review.validate(request).problems())
        .extracting("field")
        .containsExactly("spec.topology.mode");

    request.set("oldObject", TestManifests.tree(TestManifests.SET, "spec/units=1"));
    assertThat(review.validate(request).warnings())
        .singleElement()
        .asString()
        .contains("spec.unitService", "spec.topology.mode to pair");
  }

  @Test
  void refusesASetThatCanNeverJoinItsCluster() {
    assertThat(joining("db")).isEqualTo(new AdmissionValidator.Verdict(List.of(), List.of()));
    assertThat(joining("db", "spec/version='2.1'", "spec/edition=fork").problems())
        .singleElement()
        .asString()
        .contains("spec.version", "the edition of UnitSet db");

    stored = TestManifests.set("spec/env/+={name: GROUP, value: first}");
    assertThat(joining("db").problems())
        .singleElement()
        .asString()
        .contains("db itself joins first");
  }

  @Test
  void servingSetKeepsItsClusterUnlessItRevertsAnInvalidSpec() {
    engine.withGroupsAndEditions();
    ObjectNode request = creation("spec/env/+={name: GROUP, value: other}");
    String status =
        "status={observedGeneration: 1, conditions: [{type: Ready, status: 'True'}, {type: Valid, status: '%s'}]}";

    request.set(
        "oldObject",
        TestManifests.tree(TestManifests.SET, "metadata/generation=1", status.formatted("True")));
    assertThat(review.validate(request).problems())
        .singleElement()
        .asString()
        .contains("which the units are part of");

    request.set(
        "oldObject",
        TestManifests.tree(TestManifests.SET, "metadata/generation=1", status.formatted("False")));
    assertThat(review.validate(request).problems()).isEmpty();
  }

  @Test
  void warnsOfAMissingClusterAndOfAnotherSecret() {
    assertThat(joining("typo").warnings())
        .singleElement()
        .asString()
        .contains("UnitSet typo, which doesn't exist");
    assertThat(joining("db", "spec/secret/name=other").warnings())
        .singleElement()
        .asString()
        .contains("spec.secret.name differs");
  }

  private AdmissionValidator.Verdict joining(String cluster, String... changes) {
    engine.withGroupsAndEditions();
    Stream<String> joins =
        Stream.of(
            "metadata/name=more",
            "spec/units=1",
            "spec/env/+={name: GROUP, value: %s}".formatted(cluster));
    return review.validate(
        creation(Stream.concat(joins, Stream.of(changes)).toArray(String[]::new)));
  }

  private static ObjectNode creation(String... changes) {
    ObjectNode request = TestManifests.tree("kind: {kind: UnitSet}");
    request.set("object", TestManifests.tree(TestManifests.SET, changes));
    return request;
  }

  private List<String> warnings(String... changes) {
    AdmissionValidator.Verdict verdict = review.validate(creation(changes));
    assertThat(verdict.problems()).isEmpty();
    return verdict.warnings();
  }
}
