package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.ownership.SetRegistration.Cadence;
import io.upm.plugin.kit.ownership.SetRegistration.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which registration a set writes next into its folder. Has no side effects.
 *
 * <p>A set that finds an owner ranks behind all others, and waits. If the owner answers with a new
 * record, the set is a copy, and stays one. Otherwise it replaces the owner until that returns, but
 * deletes nothing. Only a promotion or the user moves a set to the first rank. Answers are
 * recognized by their serials, so the clusters' clocks need not agree.
 *
 * @param setId empty for a Unit without a UnitSet
 */
record DecideOwnership(
    RegisteredSets sets, String site, String setId, Cadence cadence, Instant now) {
  /** How often a set shows that a conflict still exists. */
  static final Duration CONFLICT_INTERVAL = Duration.ofMinutes(5);

  /** A lifecycle rule expires an object after one day at the earliest. */
  private static final Duration RENEWAL_INTERVAL = Duration.ofHours(12);

  /** If two units of a set write at once, the larger step of the serial wins. */
  private static final int RENEWAL_STEP = 1;

  private static final int CHANGE_STEP = 10;
  private static final int TAKEOVER_STEP = 100;
  private static final Optional<Instant> CONFIRMED = Optional.empty();

  /** Returns how long the folder's owner has for its answer. */
  static Duration answerTimeout(RegisteredSets sets) {
    return sets.owner().map(SetRegistration::cadence).orElse(Cadence.CONTINUOUS).answerTimeout();
  }

  /**
   * Returns the record to write, if one is due.
   *
   * @param waited for how long this unit has seen no answer while it could read the bucket
   * @param usedSince when the set began to use the folder, if that was before sets registered
   */
  Optional<SetRegistration> next(Duration waited, Optional<Instant> usedSince) {
    if (sets.own().isEmpty()) {
      return Optional.of(
          succeedItself().or(() -> usedSince.flatMap(this::joinAsOlder)).orElseGet(this::join));
    }
    SetRegistration own = sets.own().get();
    if (!setId.isEmpty() && !setId.equals(own.setId())) {
      return Optional.of(sets.mayWrite() ? renew() : join());
    }
    Optional<SetRegistration> rival = sets.owner().filter(owner -> !owner.equals(own));
    return switch (own.state()) {
      case COPY -> renewAfter(CONFLICT_INTERVAL);
      case WAITING -> {
        if (rival.isPresent() && !own.replaces(rival.get())) {
          yield Optional.of(changeTo(State.COPY));
        }
        yield rival.isEmpty() || waited.compareTo(answerTimeout(sets)) >= 0
            ? Optional.of(changeTo(State.ACTIVE))
            : Optional.empty();
      }
      case ACTIVE -> {
        if (rival.isPresent()
            && (sets.unauthenticated().contains(rival.get())
                || SetRegistration.PRECEDENCE.compare(rival.get(), own) < 0)) {
          yield Optional.of(changeTo(State.COPY));
        }
        yield rival.isPresent()
                || own.cadence() != cadence
                || sets.foreign().anyMatch(other -> other.awaitsAnswerTo(own))
            ? Optional.of(renew())
            : renewAfter(RENEWAL_INTERVAL);
      }
    };
  }

  /** Whether a promotion at this epoch is newer than every takeover so far. */
  boolean isNewEpoch(long epoch) {
    return epoch > highestEpoch();
  }

  /** Returns the record that makes this set the owner at once, and for good. */
  SetRegistration takeOver(long epoch) {
    long first = sets.all().mapToLong(SetRegistration::rank).reduce(0, Math::min) - 1;
    return create(
        TAKEOVER_STEP, State.ACTIVE, first, Math.max(epoch, highestEpoch()), serials(), CONFIRMED);
  }

  Optional<SetRegistration> renewAfter(Duration interval) {
    return sets.own()
        .filter(own -> Duration.between(own.time(), now).abs().compareTo(interval) >= 0)
        .map(_ -> renew());
  }

  private SetRegistration join() {
    long last = sets.all().mapToLong(one -> one.rank() + 1).reduce(now.toEpochMilli(), Math::max);
    State state = sets.owner().isPresent() ? State.WAITING : State.ACTIVE;
    return create(CHANGE_STEP, state, last, highestEpoch(), serials(), sets.owner().map(_ -> now));
  }

  /** A set's site changes when the runtime gets the permission to read its cluster's id. */
  private Optional<SetRegistration> succeedItself() {
    return sets.owner()
        .filter(owner -> !setId.isEmpty() && setId.equals(owner.setId()))
        .filter(sets.others()::contains)
        .map(old ->
            create(
                CHANGE_STEP,
                State.ACTIVE,
                old.rank() - 1,
                old.epoch(),
                serials(),
                old.unconfirmedSince()));
  }

  /** A copy may have been upgraded, and have registered, before its original. */
  private Optional<SetRegistration> joinAsOlder(Instant since) {
    return Optional.of(since.toEpochMilli())
        .filter(rank -> sets.owner().stream().allMatch(owner -> rank < owner.rank()))
        .map(rank -> create(CHANGE_STEP, State.ACTIVE, rank, highestEpoch(), serials(), CONFIRMED));
  }

  private SetRegistration renew() {
    SetRegistration own = sets.own().orElseThrow();
    return create(
        RENEWAL_STEP,
        own.state(),
        own.rank(),
        own.epoch(),
        own.predecessors(),
        own.unconfirmedSince());
  }

  private SetRegistration changeTo(State state) {
    SetRegistration own = sets.own().orElseThrow();
    return create(
        CHANGE_STEP, state, own.rank(), own.epoch(), own.predecessors(), own.unconfirmedSince());
  }

  /** Serials start at the time, so that they still rise after a site's records have expired. */
  private SetRegistration create(
      int step,
      State state,
      long rank,
      long epoch,
      Map<String, Long> predecessors,
      Optional<Instant> unconfirmedSince) {
    long serial = sets.own().map(SetRegistration::serial).orElse(now.getEpochSecond()) + step;
    return new SetRegistration(
        site, setId, serial, now, state, rank, epoch, predecessors, cadence, unconfirmedSince);
  }

  private long highestEpoch() {
    return sets.all().mapToLong(SetRegistration::epoch).reduce(0, Math::max);
  }

  private Map<String, Long> serials() {
    return sets.foreign().collect(Collectors.toMap(SetRegistration::site, SetRegistration::serial));
  }
}
