package io.upm.runtime.topology.standby;

import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.topology.Memory;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The facts in a topology's memory that say whether its set is a standby. Has no side effects. */
public record StandbyMemory(Memory memory) {
  private static final String ROLE = "standby.role";
  private static final String STANDBY = "standby";
  private static final String DEMOTING = "demoting";
  private static final String EPOCH = "standby.epoch";
  private static final String SUCCESSOR = "standby.successor";
  private static final String SUCCESSOR_ID = "standby.successorId";
  private static final String NEXT_EPOCH = "standby.nextEpoch";
  private static final String FINAL_POSITION = "standby.finalPosition";
  private static final String ATTEMPTED = "standby.attempted";
  private static final String FAILURE = "standby.failure";
  private static final String PROMOTION = "standby.promotion";
  private static final String DETACHED_FROM = "standby.detachedFrom";

  public boolean isStandby() {
    return memory.fact(ROLE).equals(Optional.of(STANDBY));
  }

  public boolean isDemoting() {
    return memory.fact(ROLE).equals(Optional.of(DEMOTING));
  }

  /** Whether the set has ever had a standby, or been one. */
  boolean isPaired() {
    return memory.fact(EPOCH).isPresent();
  }

  /** Returns the epoch at which the set took its role. */
  public long epoch() {
    return Long.parseLong(memory.fact(EPOCH).orElse("0"));
  }

  String successor() {
    return memory.fact(SUCCESSOR).orElse("");
  }

  /** Returns when the last demotion began or was aborted. */
  Instant lastAttempt() {
    return memory.fact(ATTEMPTED).map(Instant::parse).orElse(Instant.EPOCH);
  }

  Optional<String> lastFailure() {
    return memory.fact(FAILURE);
  }

  /** Returns the message about the set's last promotion. */
  Optional<String> promotion() {
    return memory.fact(PROMOTION);
  }

  /** Returns the claim that the agents publish, if the set has handed over. */
  public Optional<PrimaryClaim> handover() {
    return memory
        .fact(FINAL_POSITION)
        .map(position ->
            new PrimaryClaim(epoch(), successor(), Optional.of(position))
                .withSetId(memory.fact(SUCCESSOR_ID)));
  }

  Optional<String> detachedFrom() {
    return memory.fact(DETACHED_FROM);
  }

  Memory paired() {
    return memory.with(EPOCH, Long.toString(epoch()));
  }

  Memory demoting(String successor, Optional<String> successorId, long nextEpoch, Instant now) {
    return paired()
        .with(fact(SUCCESSOR_ID, successorId))
        .withEpoch(memory.epoch() + 1)
        .with(
            Map.of(
                ROLE,
                DEMOTING,
                SUCCESSOR,
                successor,
                NEXT_EPOCH,
                Long.toString(nextEpoch),
                ATTEMPTED,
                now.toString()));
  }

  /** The topology's new epoch cancels a demotion that hasn't started yet. */
  Memory aborted(String reason, Instant now) {
    return memory
        .withEpoch(memory.epoch() + 1)
        .without(ROLE, SUCCESSOR, SUCCESSOR_ID, NEXT_EPOCH)
        .with(Map.of(ATTEMPTED, now.toString(), FAILURE, reason));
  }

  /** This is the point of no return of a switchover. */
  Memory handedOver(String finalPosition) {
    return standby(Long.parseLong(memory.fact(NEXT_EPOCH).orElseThrow()))
        .with(Map.of(SUCCESSOR, successor(), FINAL_POSITION, finalPosition))
        .with(fact(SUCCESSOR_ID, memory.fact(SUCCESSOR_ID)));
  }

  Memory standby(long epoch) {
    return Memory.EMPTY
        .withEpoch(memory.epoch() + 1)
        .with(Map.of(ROLE, STANDBY, EPOCH, Long.toString(epoch)));
  }

  Memory promoted(StandbyNode primary, String message) {
    return Memory.EMPTY
        .withEpoch(memory.epoch() + 1)
        .withSource(primary.name())
        .with(primary.reply().release().orElseThrow().facts())
        .with(Map.of(EPOCH, Long.toString(primary.epoch()), PROMOTION, message))
        .with(fact(DETACHED_FROM, primary.reply().detachedFrom()));
  }

  private static Map<String, String> fact(String name, Optional<String> value) {
    return value.map(text -> Map.of(name, text)).orElse(Map.of());
  }
}
