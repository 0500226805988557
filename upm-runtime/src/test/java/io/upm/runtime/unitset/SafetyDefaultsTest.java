package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.LackingDefault;
import io.upm.api.Names;
import io.upm.api.NetworkPolicySpec;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which sets get a default that can lock out a client. */
class SafetyDefaultsTest {
  private static final String NO_PARAMETERS = "spec/parameters={}";
  private static final RevisedDefault LIMIT =
      new RevisedDefault("Limit", "It refuses further links.", Map.of("max_links", "7"))
          .preventing("Anyone can link.");

  private final SetWorld world = new SetWorld(NO_PARAMETERS);

  @Test
  void aNewSetHasIt() {
    world.engine.revise(LIMIT);
    world.run();

    assertThat(world.unit(0).getSpec().parameters()).hasToString("{max_links=\"7\"}");
    assertThat(world.set.recordedDefaults().orElseThrow().safety())
        .containsExactly("InternalPorts", "Limit");
    assertThat(unsafe()).isEmpty();
  }

  @Test
  void anOlderSetIsUnchangedAndUnsafeUntilItAdopts() {
    world.run();
    String before = CanonicalJson.hash(world.units);
    world.engine.revise(LIMIT);
    world.run();

    assertThat(CanonicalJson.hash(world.units)).isEqualTo(before);
    assertThat(unsafe().orElseThrow().message())
        .isEqualTo(
            "Limit: Anyone can link. After the adoption: It refuses further links. It sets max_links=7.");

    annotate(Names.ANNOTATION_ADOPT_DEFAULTS, "limit");
    annotate(Names.ANNOTATION_ADOPT_DEFAULTS, "");

    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
    assertThat(unsafe()).isEmpty();
  }

  @Test
  void anAdoptionThatAUnitRefusesLeavesTheSetUnsafe() {
    world.run();
    world.engine.revise(
        new RevisedDefault("Buffer", "It is safer.", Map.of("buffer", "2M"))
            .preventing("It leaks."));
    world.refusing.add("db-1");

    annotate(Names.ANNOTATION_ADOPT_DEFAULTS, "Buffer");

    assertThat(unsafe().orElseThrow().message()).contains("a unit refuses its configuration");
  }

  @Test
  void theOldValueInTheSpecEndsTheProblemOnlyWhileItIsThere() {
    world.run();
    world.engine.revise(LIMIT);

    world.edit("spec/parameters={max_links: 100}").run();
    assertThat(unsafe()).isEmpty();

    world.edit(NO_PARAMETERS).run();
    assertThat(unsafe()).isPresent();
    assertThat(world.unit(0).getSpec().parameters()).isEmpty();
  }

  @Test
  void aSetThatHasStatedTheSafeValueKeepsIt() {
    world.edit("spec/parameters={max_links: 7}").run();
    world.engine.revise(LIMIT);
    world.run();

    world.edit(NO_PARAMETERS).run();

    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
  }

  @Test
  void aRestoredSetLacksWhatItsOriginalLacked() {
    world.engine.revise(LIMIT);
    world.original = Optional.of(OriginalSet.UNKNOWN);
    world.run();

    assertThat(world.unit(0).getSpec().parameters()).isEmpty();
    assertThat(unsafe().orElseThrow().reason()).isEqualTo("Limit");
  }

  @Test
  void aCopyHasWhatItsOriginalStatedAndItsNetworkPolicy() {
    var policy = new NetworkPolicySpec(List.of(), List.of());
    world.engine.revise(LIMIT);
    world.original =
        Optional.of(
            new OriginalSet(
                List.of(),
                Map.of("max_links", IntNode.valueOf(7)),
                Optional.of(policy),
                /* isCopied= */ true));
    world.run();
    world.original = Optional.empty();
    world.run();

    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
    assertThat(world.view().set().getSpec().networkPolicy()).isEqualTo(policy);
  }

  @Test
  void aCopyLimitsLoginsLikeItsOriginalUnlessItsSpecSaysOtherwise() {
    Map<String, JsonNode> parameters =
        Map.of("Checks", TextNode.valueOf("STRICT"), "buffer", TextNode.valueOf("2M"));
    world.original =
        Optional.of(new OriginalSet(List.of(), parameters, Optional.empty(), /* isCopied= */ true));
    world.run();
    assertThat(world.unit(0).getSpec().parameters()).hasToString("{checks=\"STRICT\"}");

    world.edit("spec/parameters={checks: 'OFF'}").run();
    assertThat(world.unit(0).getSpec().parameters()).hasToString("{checks=\"OFF\"}");
  }

  @Test
  void itConcernsOnlyItsModes() {
    world.engine.revise(LIMIT.inModes("pair"));
    world.run();
    assertThat(unsafe()).isEmpty();

    world.edit(NO_PARAMETERS, "spec/topology={mode: pair}").run();

    assertThat(world.unit(0).getSpec().parameters()).isEmpty();
    assertThat(unsafe()).isPresent();
  }

  @Test
  void aCertificateThatIsAddedLaterLocksNobodyOut() {
    world.engine.offers("1.2.3").revise(LIMIT.withCertificate());
    world.edit(NO_PARAMETERS, "spec/tls={enabled: false}").run();
    assertThat(unsafe()).isEmpty();

    world.edit(NO_PARAMETERS, "spec/tls={enabled: true}").run();

    assertThat(world.unit(0).getSpec().parameters()).isEmpty();
    assertThat(unsafe().orElseThrow().reason()).isEqualTo("Limit");
  }

  @Test
  void decliningTheCertificateSuspendsWhatNeedsIt() {
    world.engine.offers("1.2.3").revise(LIMIT.withCertificate());
    world.run();
    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");

    world.edit(NO_PARAMETERS, "spec/tls={enabled: false}").run();

    assertThat(world.unit(0).getSpec().parameters()).isEmpty();
    assertThat(unsafe()).isEmpty();
  }

  @Test
  void aSetWithoutACertificateGetsItOnAllUnitsBeforeWhatNeedsIt() {
    world.run();
    world.engine.offers("1.2.3").revise(LIMIT.withCertificate());
    assertThat(unsafe().orElseThrow().reason()).isEqualTo("Certificate");

    world
        .set
        .getMetadata()
        .setAnnotations(Map.of(Names.ANNOTATION_ADOPT_DEFAULTS, "Certificate,Limit"));
    world.step();
    assertThat(world.units.values()).allMatch(unit -> unit.getSpec().parameters().isEmpty());

    world.run();
    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
    assertThat(unsafe()).isEmpty();
  }

  @Test
  void anotherValueCanMakeItUnnecessary() {
    world.edit("spec/parameters={buffer: 2M}").run();

    world.engine.revise(LIMIT.impliedBy(Map.of("buffer", "2M")));

    assertThat(unsafe()).isEmpty();
    world.edit("spec/parameters={buffer: 4M}").run();
    assertThat(unsafe()).isPresent();
  }

  @Test
  void aRefusedDefaultThatNeedsAnOutageIsAdoptedAndWaitsForIt() {
    world.run();
    world.engine.revise(
        new RevisedDefault("Buffer", "It is safer.", Map.of("buffer", "2M"))
            .preventing("It leaks.")
            .afterStopAndStart());
    assertThat(unsafe().orElseThrow().message()).contains("upm stop").doesNotContain("a restart");
    world.refusing.add("db-1");

    annotate(Names.ANNOTATION_ADOPT_DEFAULTS, "Buffer");

    assertThat(LackingDefaults.of(DefaultsTable.of(world.view())))
        .singleElement()
        .matches(row -> row.awaits(LackingDefault.STOP_AND_START));
  }

  private void annotate(String key, String names) {
    world.set.getMetadata().setAnnotations(Map.of(key, names));
    world.run();
  }

  private Optional<DesiredCondition> unsafe() {
    return LackingDefaults.conditions(LackingDefaults.of(DefaultsTable.of(world.view()))).stream()
        .filter(one -> one.type().equals(ConditionTypes.UNSAFE_DEFAULTS))
        .findFirst();
  }
}
