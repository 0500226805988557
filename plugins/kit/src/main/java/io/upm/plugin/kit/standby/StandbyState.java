package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.topology.StandbyProtocol;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a unit keeps on its volume about its set's role. Has no side effects.
 *
 * @param role {@link StandbyProtocol#SOURCE}, {@code FOLLOWING} or {@code FENCED}
 * @param peer the set that it follows, or followed last
 * @param unpublished a claim that the bucket doesn't have yet
 * @param release what it reports from the end of its following until the next epoch
 */
record StandbyState(
    String role,
    long epoch,
    Optional<StandbySettings> peer,
    Optional<PrimaryClaim> unpublished,
    Map<String, String> release) {
  private static final String RELEASE = "release.";

  static StandbyState source(long epoch) {
    return new StandbyState(
        StandbyProtocol.SOURCE, epoch, Optional.empty(), Optional.empty(), Map.of());
  }

  static StandbyState following(long epoch, StandbySettings peer) {
    return new StandbyState(
        StandbyProtocol.FOLLOWING, epoch, Optional.of(peer), Optional.empty(), Map.of());
  }

  boolean isSource() {
    return role.equals(StandbyProtocol.SOURCE);
  }

  /** Returns the state of a source that has learned of a claim in its own folder. */
  StandbyState afterClaim(PrimaryClaim claim, Place own) {
    if (claim.epoch() < epoch || (claim.epoch() == epoch && claim.names(own))) {
      return this;
    }
    return claim.names(own)
        ? source(claim.epoch())
        : new StandbyState(
            claim.isHandover() ? StandbyProtocol.FOLLOWING : StandbyProtocol.FENCED,
            claim.epoch(),
            Optional.of(StandbySettings.throughBucket(claim.primary())),
            Optional.empty(),
            Map.of());
  }

  StandbyState withPeer(StandbySettings other) {
    return new StandbyState(
        StandbyProtocol.FOLLOWING, epoch, Optional.of(other), unpublished, Map.of());
  }

  StandbyState withEpoch(long other) {
    return new StandbyState(role, Math.max(epoch, other), peer, unpublished, release);
  }

  StandbyState withUnpublished(Optional<PrimaryClaim> claim) {
    return new StandbyState(role, epoch, peer, claim, release);
  }

  StandbyState released(long primaryEpoch, Map<String, String> report) {
    return new StandbyState(StandbyProtocol.SOURCE, primaryEpoch, peer, unpublished, report);
  }

  static StandbyState from(Map<String, String> values) {
    return new StandbyState(
        Objects.requireNonNull(values.get(StandbyProtocol.ROLE)),
        Long.parseLong(values.get(StandbyProtocol.EPOCH)),
        StandbySettings.from(values),
        PrimaryClaim.from(values),
        withPrefix(values, RELEASE));
  }

  /** Returns the result of the last {@link StandbyEngine#release}. */
  Map<String, String> initialFacts() {
    return withPrefix(release, StandbyProtocol.MEMORY);
  }

  private static Map<String, String> withPrefix(Map<String, String> values, String prefix) {
    return values.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(
                entry -> entry.getKey().substring(prefix.length()), Map.Entry::getValue));
  }

  Map<String, String> values() {
    var values =
        new HashMap<>(
            Map.of(StandbyProtocol.ROLE, role, StandbyProtocol.EPOCH, Long.toString(epoch)));
    peer.ifPresent(one -> values.putAll(one.values()));
    unpublished.ifPresent(one -> values.putAll(one.values()));
    release.forEach((key, value) -> values.put(RELEASE + key, value));
    return values;
  }
}
