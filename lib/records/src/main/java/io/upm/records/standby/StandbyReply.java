package io.upm.records.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What an agent reports about its unit's part in a standby. The first eight components are also in
 * its health facts.
 *
 * @param epoch rises whenever another set becomes the primary
 * @param peer the other set's folder; a source lists its standbys
 * @param nextEpoch the epoch of the handover, once the successor of a leaving primary is ready
 * @param notice a message that doesn't affect readiness, such as what a switchover awaits
 * @param refusal which record in the bucket the unit ignores, and why
 * @param successorId the id of the set that is ready for the handover
 * @param detachedFrom the folder of the source from which the set was detached
 * @param differingParameters a message that names the parameters that differ from the source's
 * @param problem why the unit doesn't follow, and what the user can do
 * @param position the unit's log position, once it follows
 * @param dataUntil the time up to which it has every commit
 * @param lag includes the intended {@code delay}
 * @param isPromotionRefused whether the unit doesn't act on the last {@link
 *     RuntimePoll#forcedEpoch}
 * @param passwords the source's passwords that differ from the Secret's, by user
 */
public record StandbyReply(
    Role role,
    long epoch,
    String peer,
    Optional<Long> nextEpoch,
    Optional<String> notice,
    Optional<String> refusal,
    Optional<String> successorId,
    Optional<String> detachedFrom,
    FollowerStatus follower,
    Optional<String> differingParameters,
    Optional<String> problem,
    Optional<String> position,
    Optional<Instant> dataUntil,
    Optional<Duration> lag,
    Duration delay,
    boolean isStreaming,
    Divergence divergence,
    Promotion promotion,
    boolean isPromotionRefused,
    Optional<Release> release,
    Map<String, String> passwords) {
  /** The reply of a unit whose set has no standby, and is none. */
  public static final StandbyReply NONE = new Draft().build();

  /** The role of the unit's set, as the unit knows it. */
  public enum Role {
    NONE,
    /** It doesn't know yet whether a standby was promoted. */
    CHECKING,
    SOURCE,
    /** It may accept writes, but its spec asks for a switchover. */
    LEAVING,
    FOLLOWING,
    /** Another set was promoted without it, and it keeps its data unchanged. */
    FENCED
  }

  /** Whether the unit has commits that its source lacks. */
  public enum Divergence {
    NONE,
    AWAITS_BACKUP,
    RESEEDABLE
  }

  /** How far a standby is in taking over. The last three mean that the promotion has begun. */
  public enum Promotion {
    NONE,
    REQUESTED,
    /** The source's spec names this set. */
    AGREED,
    /** The set becomes independent, and takes over nothing. */
    DETACHING,
    PLANNED,
    FORCED,
    /** A fenced set takes over with its own data. */
    RESUMING
  }

  /**
   * The end of a unit's following.
   *
   * @param rank the unit with the highest one becomes the primary
   * @param isIncomplete whether it has not applied the whole archive
   * @param facts those with which the topology manager starts
   */
  public record Release(long rank, Instant time, boolean isIncomplete, Map<String, String> facts) {}

  /** Collects a reply during an agent's round. */
  public static final class Draft {
    public Role role = Role.NONE;
    public long epoch;
    public String peer = "";
    public Optional<Long> nextEpoch = Optional.empty();
    public Optional<String> notice = Optional.empty();
    public Optional<String> refusal = Optional.empty();
    public Optional<String> successorId = Optional.empty();
    public Optional<String> detachedFrom = Optional.empty();
    public FollowerStatus follower = FollowerStatus.NONE;
    public Optional<String> differingParameters = Optional.empty();
    public Optional<String> problem = Optional.empty();
    public Optional<String> position = Optional.empty();
    public Optional<Instant> dataUntil = Optional.empty();
    public Optional<Duration> lag = Optional.empty();
    public Duration delay = Duration.ZERO;
    public boolean isStreaming;
    public Divergence divergence = Divergence.NONE;
    public Promotion promotion = Promotion.NONE;
    public boolean isPromotionRefused;
    public Optional<Release> release = Optional.empty();
    public Map<String, String> passwords = Map.of();

    public StandbyReply build() {
      return new StandbyReply(
          role,
          epoch,
          peer,
          nextEpoch,
          notice,
          refusal,
          successorId,
          detachedFrom,
          follower,
          differingParameters,
          problem,
          position,
          dataUntil,
          lag,
          delay,
          isStreaming,
          divergence,
          promotion,
          isPromotionRefused,
          release,
          passwords);
    }
  }

  public Draft toDraft() {
    var draft = new Draft();
    draft.role = role;
    draft.epoch = epoch;
    draft.peer = peer;
    draft.nextEpoch = nextEpoch;
    draft.notice = notice;
    draft.refusal = refusal;
    draft.successorId = successorId;
    draft.detachedFrom = detachedFrom;
    draft.follower = follower;
    draft.differingParameters = differingParameters;
    draft.problem = problem;
    draft.position = position;
    draft.dataUntil = dataUntil;
    draft.lag = lag;
    draft.delay = delay;
    draft.isStreaming = isStreaming;
    draft.divergence = divergence;
    draft.promotion = promotion;
    draft.isPromotionRefused = isPromotionRefused;
    draft.release = release;
    draft.passwords = passwords;
    return draft;
  }

  /** Omits the passwords. */
  @Override
  public String toString() {
    return role + " at epoch " + epoch;
  }
}
