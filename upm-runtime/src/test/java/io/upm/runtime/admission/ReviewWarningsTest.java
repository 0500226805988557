package io.upm.runtime.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.runtime.api.UnitSet;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.testing.TestManifests;
import io.upm.runtime.validation.SetSubject.Surroundings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Warnings about a set without a topology. */
class ReviewWarningsTest {
  private final AcmeEngine engine = new AcmeEngine();
  private final Review review =
      new Review(
          TestManifests.SERIALIZATION,
          engine,
          (kind, spec) -> Optional.empty(),
          Set::of,
          new SetLookup() {
            @Override
            public Surroundings holdings(SetRef set) {
              return Surroundings.UNKNOWN;
            }

            @Override
            public Optional<UnitSet> find(SetRef set) {
              return Optional.of(TestManifests.set("spec/units=1"))
                  .filter(_ -> set.equals(new SetRef("demo", "db")));
            }
          });

  @Test
  void warnsWhenTheSpecChanges() {
    ObjectNode request = TestManifests.tree("kind: {kind: UnitSet}");
    request.set("object", TestManifests.tree(TestManifests.SET));

    assertThat(review.judge(request).warnings())
        .singleElement()
        .asString()
        .contains("3 units and no spec.topology");
  }

  @Test
  void warnsWhenTheSetIsScaled() {
    Review.Verdict verdict =
        review.judge(
            TestManifests.tree(
                """
                kind: {kind: Scale}
                namespace: demo
                name: db
                object: {spec: {replicas: 2}}
                oldObject: {spec: {replicas: 1}}
                """));

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.warnings())
        .singleElement()
        .asString()
        .contains("2 units and no spec.topology");
  }

  @Test
  void refusesANewSetAndWarnsOfAnExistingOneWhenNothingAdvertisesTheExternalAddress() {
    String exposed = "spec/unitService={type: NodePort}";
    assertThat(warnings("spec/units=1", exposed)).isEmpty();

    engine.clientPort("outside");

    assertThat(warnings("spec/units=1", "spec/unitService={type: ClusterIP}")).isEmpty();
    assertThat(warnings("spec/topology={mode: pair}", exposed)).isEmpty();
    ObjectNode request = creation("spec/units=1", exposed);
    assertThat(review.judge(request).problems())
        .extracting("field")
        .containsExactly("spec.topology.mode");

    request.set("oldObject", TestManifests.tree(TestManifests.SET, "spec/units=1"));
    assertThat(review.judge(request).warnings())
        .singleElement()
        .asString()
        .contains("spec.unitService", "spec.topology.mode to pair");
  }

  private static ObjectNode creation(String... changes) {
    ObjectNode request = TestManifests.tree("kind: {kind: UnitSet}");
    request.set("object", TestManifests.tree(TestManifests.SET, changes));
    return request;
  }

  private List<String> warnings(String... changes) {
    Review.Verdict verdict = review.judge(creation(changes));
    assertThat(verdict.problems()).isEmpty();
    return verdict.warnings();
  }
}
