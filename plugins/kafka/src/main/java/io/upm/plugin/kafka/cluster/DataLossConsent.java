package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.engine.NodeNote;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * The user's consent to go on without what some empty volumes had. Pure.
 *
 * <p>A recovery is named after the tokens of those volumes, so a name that stays in the spec never
 * covers a later loss. The tokens are remembered, so the consent holds until the last of these
 * units has joined.
 *
 * @param kind what is given up; consent to one kind is no consent to another
 * @param emptied the units whose volumes are empty
 */
record DataLossConsent(KafkaScene scene, String kind, List<KafkaMember> emptied) {
  /**
   * What comes before the recovery; empty once the consent is remembered.
   *
   * @param awaited what the recovery would bring about
   * @param explanation what it does and what is lost, in full sentences
   */
  Optional<Decision> request(String awaited, String explanation) {
    var accepted = new NamesFact("accepted." + kind);
    List<String> tokens =
        emptied.stream()
            .flatMap(member -> scene.note(member).stream())
            .map(NodeNote::token)
            .sorted()
            .toList();
    if (accepted.in(scene.memory()).containsAll(tokens)) {
      return Optional.empty();
    }
    String name = kind + "-" + Integer.toHexString(tokens.hashCode());
    if (scene.spec().acceptDataLoss().map(String::strip).equals(Optional.of(name))) {
      return Optional.of(
          new Decision.Remember(
              accepted.into(scene.memory(), tokens),
              "spec.acceptDataLoss gives up what the empty volumes of %s had"
                  .formatted(KafkaScene.someOf(emptied))));
    }
    return Optional.of(
        Decision.WaitFor.forUser(
            awaited,
            "restore the volumes of %s if you can. %s To accept that: %s"
                .formatted(KafkaScene.someOf(emptied), explanation, command(name))));
  }

  private String command(String name) {
    KafkaMember first = scene.spec().members().getFirst();
    return "kubectl patch kafkacluster %s%s --type merge -p '{\"spec\":{\"acceptDataLoss\":\"%s\"}}'"
        .formatted(
            KafkaClusterSpec.setOf(first.name()),
            KafkaClusterSpec.namespaceOf(first.host()).map(" -n "::concat).orElse(""),
            name);
  }
}
