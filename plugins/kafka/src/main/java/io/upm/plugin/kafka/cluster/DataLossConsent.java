package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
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
  private static final int MAX_LISTED_PARTITIONS = 20;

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
    String name = name(kind, tokens);
    if (situation.spec().accepts(name)) {
      return Optional.of(
          new Decision.Remember(
              accepted.into(situation.memory(), tokens),
              "spec.acceptDataLoss accepts the loss of the volumes of %s"
                  .formatted(KafkaSituation.abbreviateNames(emptied))));
    }
    return Optional.of(
        Decision.WaitFor.forUser(
            awaited,
            ("restore the volumes of %s if you can, which needs no consent: in the Unit's"
                    + " maintenance mode, delete its Pod and replace its PVCs with the original"
                    + " volumes. %s %s")
                .formatted(
                    KafkaSituation.abbreviateNames(emptied), explanation, offer(situation, name))));
  }

  /** The value for {@code spec.acceptDataLoss}, from what identifies the loss. */
  static String name(String kind, List<?> identity) {
    return kind + "-" + Integer.toHexString(identity.hashCode());
  }

  /** Says how to consent, and that a mistyped or earlier value in the spec has no effect. */
  static String offer(KafkaSituation situation, String name) {
    KafkaClusterSpec spec = situation.spec();
    String otherValue =
        spec.acceptDataLoss()
            .filter(value -> !value.isBlank())
            .map("spec.acceptDataLoss is \"%s\", which doesn't cover this loss. "::formatted)
            .orElse("");
    return "%sTo accept the loss: %s"
        .formatted(otherValue, spec.patchCommand("\"acceptDataLoss\":\"%s\"".formatted(name)));
  }

  /** Lists more partitions than other messages do, because the user decides about them. */
  static String list(List<PartitionState> partitions) {
    return KafkaSituation.abbreviate(
        partitions.stream().map(PartitionState::name).toList(), MAX_LISTED_PARTITIONS);
  }
}
