package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.PluginException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds or creates the claim that promotes a following unit. A claim fences only the followed set,
 * so a promotion is forced only if that set is known to have been the primary.
 */
final class PromotionTracker {
  private static final Logger LOG = LoggerFactory.getLogger(PromotionTracker.class);

  private final SourceWatch source;
  private final FollowerMemory memory;
  private Optional<String> refusal = Optional.empty();
  private Optional<PrimaryClaim> promotion = Optional.empty();

  /** The last target time that the unit has compared its data with. */
  private Optional<Instant> checkedTarget = Optional.empty();

  private boolean hasPassedTarget;
  private boolean isRefused;
  private boolean hasAsked;
  private PromotionTimeouts timeouts = new PromotionTimeouts(Instant.EPOCH);

  PromotionTracker(SourceWatch source, FollowerMemory memory) {
    this.source = source;
    this.memory = memory;
  }

  /** Returns the claim of the promotion that has begun. */
  Optional<PrimaryClaim> claim() {
    return promotion;
  }

  PromotionTimeouts timeouts() {
    return timeouts;
  }

  /** Whether the last round has refused a forced promotion. */
  boolean isRefused() {
    return isRefused;
  }

  /** Returns why a forced promotion was refused. It outlasts the request, which is withdrawn. */
  Optional<String> refusal() {
    return refusal;
  }

  void observeTarget(StandbySettings peer, StandbyProgress progress) {
    checkedTarget = peer.targetTime();
    hasPassedTarget = progress.phase() == Phase.PAST_TARGET;
  }

  /** Finds out whether a promotion has begun, and begins a forced one. */
  StandbyState advance(StandbyUnit unit, StandbyState before, RuntimePoll poll) {
    refusal = refusal.filter(_ -> before.lastPrimary().isPresent());
    isRefused = false;
    PrimaryClaim newest = source.claim();
    String loser = source.folder().toString();
    // A request from before this source became the primary has expired.
    StandbyState state =
        promotion.isEmpty() && !before.isFenced() && newest.names(loser)
            ? before.withEpoch(newest.epoch())
            : rememberSuccessor(unit, before, newest);
    boolean isForced = poll.forcesPromotionAt(state.epoch());
    hasAsked |= isForced || unit.desired().isEmpty();
    if (state.detachedFrom().isPresent()
        || TakeoverRules.folderOfSource(unit, source.folder()).isPresent()) {
      // The data of a drill never takes over, and a set can't fence its own folder.
      isRefused = isForced;
      return state;
    }
    if (promotion.isEmpty()) {
      promotion =
          Stream.concat(Stream.of(newest), state.unpublished().stream())
              .filter(claim ->
                  TakeoverRules.isFor(unit, claim, hasAsked) && claim.epoch() > state.epoch())
              .findFirst();
      timeouts = new PromotionTimeouts(unit.now());
    }
    if (promotion.isPresent()) {
      // The user may give up the last logs of a handover too.
      promotion =
          promotion
              .filter(claim -> !TakeoverRules.isOvertaken(claim, newest, loser, state))
              .map(claim -> isForced ? claim.withoutFinalPosition() : claim);
      return state;
    }
    if (!isForced || !isTargetChecked(state.peer().orElseThrow())) {
      return state;
    }
    StandbyState next =
        mayBeForced(state.peer().orElseThrow()) ? force(unit, state, newest) : state;
    isRefused = next.equals(state) && promotion.isEmpty();
    return next;
  }

  /** The claim that has replaced the source may expire, or be unreachable in a disaster. */
  private StandbyState rememberSuccessor(
      StandbyUnit unit, StandbyState state, PrimaryClaim newest) {
    boolean isReplaced =
        newest.epoch() > state.epoch()
            && !newest.names(source.folder().toString())
            && !newest.names(unit.folder().toString());
    return isReplaced && !state.isFenced() && state.lastPrimary().isEmpty()
        ? state.withLastPrimary(Optional.of(newest.primary()))
        : state;
  }

  private boolean isTargetChecked(StandbySettings peer) {
    return peer.targetTime().isEmpty() || peer.targetTime().equals(checkedTarget);
  }

  /** A promotion to a time must not fence the source for other data than the user has chosen. */
  private boolean mayBeForced(StandbySettings peer) {
    return !peer.detaches() && (peer.targetTime().isEmpty() || !hasPassedTarget);
  }

  private StandbyState force(StandbyUnit unit, StandbyState state, PrimaryClaim newest) {
    Optional<String> replacement = findOtherReplacement(unit, state);
    if (replacement.isPresent()) {
      return StandbyState.fenced(state.epoch(), replacement.get());
    }
    Optional<String> other = state.lastPrimary().filter(last -> !hasSourceReplaced(unit, last));
    if (other.isPresent()) {
      // The source's watch already reports a set that its claim names.
      refusal =
          other
              .filter(last -> !newest.names(last) || !source.failure().isEmpty())
              .map(this::wrongSource);
      return state;
    }
    PrimaryClaim claim = TakeoverRules.forcedClaim(unit, state, newest, memory.lastReport(unit));
    if (!TakeoverRules.isOvertaken(claim, newest, source.folder().toString(), state)) {
      promotion = Optional.of(claim);
      return state.withUnpublished(promotion);
    }
    // A set that resumes has to fence the current primary.
    return state.isFenced() && !newest.names(claim.primary())
        ? StandbyState.fenced(state.epoch(), newest.primary())
        : state;
  }

  private String wrongSource(String lastPrimary) {
    return "It is not promoted, because %s is not known to be the primary, and another set could stay writable. Set spec.standbyOf.source to %s to follow that set. To fence it instead, then repeat upm promote."
        .formatted(source.folder(), lastPrimary);
  }

  /**
   * Returns the set that has replaced this one, if the followed set never took over. That happens
   * when a third set is promoted while a switchover is pending.
   */
  private Optional<String> findOtherReplacement(StandbyUnit unit, StandbyState state) {
    if (state.isFenced()
        || source.claim().epoch() >= state.epoch()
        || memory.lastReport(unit).isPresent()) {
      return Optional.empty();
    }
    return readClaim(unit, unit.folder())
        .filter(own ->
            own.epoch() == state.epoch()
                && !own.names(unit.folder().toString())
                && !own.names(source.folder().toString()))
        .map(PrimaryClaim::primary);
  }

  /** Whether the claims lead from an earlier primary to the followed set. */
  private boolean hasSourceReplaced(StandbyUnit unit, String earlier) {
    String folder = earlier;
    var visited = new HashSet<String>();
    while (visited.add(folder) && !folder.equals(source.folder().toString())) {
      folder =
          readClaim(unit, Place.of("source", folder)).map(PrimaryClaim::primary).orElse(folder);
    }
    return folder.equals(source.folder().toString());
  }

  private Optional<PrimaryClaim> readClaim(StandbyUnit unit, Place folder) {
    try {
      return source.failure().isEmpty()
          ? Optional.of(new RecordReader(unit, folder).newestClaim())
          : Optional.empty();
    } catch (PluginException e) {
      LOG.warn("The claims of {} can't be read: {}", folder, e.getMessage());
      return Optional.empty();
    }
  }
}
