package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * The user's consent to continue without the data of some lost volumes. Has no side effects.
 *
 * <p>The value for {@code spec.acceptDataLoss} is a hash of the ids (tokens) of those volumes, so a
 * value that stays in the spec never covers a later loss. The tokens are persisted, so the consent
 * holds until the last of these Units has joined.
 *
 * @param kind the kind of data that is lost; consent to one kind doesn't cover another
 * @param emptied the Units whose volumes are empty
 */
record DataLossConsent(KafkaSituation situation, String kind, List<KafkaMember> emptied) {
  /**
   * Asks for consent, or records it. Returns empty once it is recorded.
   *
   * @param awaited the state that the recovery would reach
   * @param explanation what the recovery does and what is lost, in full sentences
   */
  Optional<Decision> request(String awaited, String explanation) {
    var accepted = new NamesFact("accepted." + kind);
    List<String> tokens =
        emptied.stream()
            .flatMap(member -> situation.volumeState(member).stream())
            .map(KafkaVolumeState::token)
            .sorted()
            .toList();
    if (accepted.in(situation.memory()).containsAll(tokens)) {
      return Optional.empty();
    }
    String name = kind + "-" + Integer.toHexString(tokens.hashCode());
    if (situation.spec().acceptDataLoss().map(String::strip).equals(Optional.of(name))) {
      return Optional.of(
          new Decision.Remember(
              accepted.into(situation.memory(), tokens),
              "spec.acceptDataLoss accepts the loss of the volumes of %s"
                  .formatted(KafkaSituation.abbreviateNames(emptied))));
    }
    return Optional.of(
        Decision.WaitFor.forUser(
            awaited,
            "restore the volumes of %s if you can. %s To accept that: %s"
                .formatted(KafkaSituation.abbreviateNames(emptied), explanation, command(name))));
  }

  private String command(String name) {
    KafkaMember first = situation.spec().members().getFirst();
    return "kubectl patch kafkacluster %s%s --type merge -p '{\"spec\":{\"acceptDataLoss\":\"%s\"}}'"
        .formatted(
            KafkaClusterSpec.setOf(first.name()),
            KafkaClusterSpec.namespaceOf(first.host()).map(" -n "::concat).orElse(""),
            name);
  }
}
