package io.upm.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.spi.Problem;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallRulesTest {
  private final AcmeEngine engines = new AcmeEngine();

  @Test
  void sayWhatTypesAndActionsThereAre() {
    assertThat(messages(CallRules.check(spec("acme", "polish", null, null), engines))).isEmpty();
    assertThat(messages(CallRules.check(spec("other", "polish", null, null), engines)))
        .containsExactly("spec.type: \"other\" is not allowed: use one of acme");
    assertThat(messages(CallRules.check(spec("acme", "sing", null, null), engines)))
        .containsExactly(
            "spec.action: \"sing\" is not allowed: one of copy, inspect, polish, shred");
    assertThat(
            messages(CallRules.check(spec("acme", "polish", null, null), engines.installed(false))))
        .containsExactly(
            "spec.type: \"acme\" is not allowed: no plugin is active, so no type is available;"
                + " \"upm plugin list\" shows why, and \"upm plugin install\" installs one");
  }

  @Test
  void letACallBeCancelledButNotBecomeAnother() {
    GrpcCallSpec before = spec("acme", "polish", "soft", null);

    assertThat(CallRules.checkChange(before, spec("acme", "polish", "soft", true))).isEmpty();
    assertThat(messages(CallRules.checkChange(before, spec("acme", "polish", "hard", null))))
        .containsExactly(
            "spec.parameters: \"{\"cloth\":\"hard\"}\" is not allowed: they can't be changed: create another GrpcCall");
  }

  @Test
  void stopNoUnitOfAPrimaryWithReplicasForARestore() {
    GrpcCallSpec restore = spec("acme", "polish", null, null);

    assertThat(checkStop(restore.overwriting(), "pair", 2).map(Problem::sentence))
        .contains(
            "spec.stopEngine: \"true\" is not allowed: solo has 2 units that replicate, so it can't be restored in place. Scale it to 1, or restore into another set.");
    assertThat(checkStop(restore.overwriting(), "pair", 1)).isEmpty();
    assertThat(checkStop(restore.overwriting(), "quorum", 3)).isEmpty();
    assertThat(checkStop(restore.overwriting(), "", 2)).isEmpty();
    assertThat(checkStop(restore, "pair", 2)).isEmpty();
    assertThat(checkStop(spec("acme", "shred", null, null).overwriting(), "pair", 2)).isEmpty();
  }

  private Optional<Problem> checkStop(GrpcCallSpec spec, String mode, int units) {
    Unit unit = unit("solo", mode);
    return CallRules.checkStop(
        spec,
        unit,
        engines,
        () ->
            Stream.concat(
                Collections.nCopies(units, unit).stream(), Stream.of(unit("other", mode))));
  }

  private static Unit unit(String set, String mode) {
    return Serialization.unmarshal(
        """
        metadata: {labels: {%s: %s}}
        spec: {mode: '%s', template: {spec: {containers: [{name: acme}]}}}
        """
            .formatted(Names.LABEL_SET, set, mode),
        Unit.class);
  }

  private static List<String> messages(List<Problem> problems) {
    return problems.stream().map(Problem::sentence).toList();
  }

  private static GrpcCallSpec spec(
      String type, String action, @Nullable String cloth, @Nullable Boolean cancel) {
    return new GrpcCallSpec(
        "solo-0",
        type,
        action,
        cloth == null ? null : JsonNodeFactory.instance.objectNode().put("cloth", cloth),
        null,
        null,
        null,
        null,
        cancel);
  }
}
