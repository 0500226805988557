package io.upm.records.standby;

import io.upm.records.standby.StandbyReply.Divergence;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the records of this package to and from the strings of the {@link StandbyProtocol}, as
 * 0.3.0 has released them. No other class knows those strings.
 */
public final class StandbyCodec {
  private static final String ALLOW_SETTING = StandbyProtocol.SETTINGS + "allow";
  private static final String SET_ID_SETTING = StandbyProtocol.SETTINGS + "id";
  private static final String UNTIL_SETTING = StandbyProtocol.SETTINGS + "until";
  private static final String DETACH_SETTING = StandbyProtocol.SETTINGS + "detach";
  private static final String SUCCESSOR_ID = "standby.successorId";
  private static final String DETACHED_FROM = "standby.detachedFrom";
  private static final String SOURCE_LIVENESS = "sourceLiveness";
  private static final String UNTIL = "applyUntil";
  private static final String TARGET = "applyTarget";
  private static final String DIFFERING_PARAMETERS = "differingParameters";
  private static final String PROMOTION_REFUSED = "promotionRefused";
  private static final String REFUSAL = "standby.refusal";
  private static final Set<String> FACTS =
      Set.of(
          StandbyProtocol.ROLE,
          StandbyProtocol.EPOCH,
          StandbyProtocol.PEER,
          StandbyProtocol.NEXT_EPOCH,
          StandbyProtocol.NOTICE,
          SUCCESSOR_ID,
          DETACHED_FROM,
          REFUSAL);
  private static final String CLAIM_EPOCH = "claimEpoch";
  private static final String CLAIM_PRIMARY = "claimPrimary";
  private static final String CLAIM_POSITION = "claimPosition";
  private static final String CLAIM_SET_ID = "claimSetId";
  private static final String CLAIM_PREDECESSOR = "claimPredecessor";
  private static final String CLAIM_DETACHED_FROM = "claimDetachedFrom";
  private static final String STATUS_SOURCE = "standbyOf";
  private static final String STATUS_EPOCH = "standbyEpoch";

  private StandbyCodec() {}

  /**
   * Whether a setting of an instance belongs to this protocol, and so changes without a restart.
   */
  public static boolean isSetting(String name) {
    return name.startsWith(StandbyProtocol.SETTINGS);
  }

  /** Returns the name of a further setting that changes without a restart. */
  public static String settingName(String suffix) {
    return StandbyProtocol.SETTINGS + suffix;
  }

  public static Map<String, String> encodeSettings(StandbySettings settings) {
    var values =
        new HashMap<>(
            Map.of(
                StandbyProtocol.SOURCE_SETTING,
                settings.source(),
                StandbyProtocol.ADDRESS_SETTING,
                settings.address(),
                StandbyProtocol.DELAY_SETTING,
                Long.toString(settings.delay().toSeconds())));
    put(values, UNTIL_SETTING, settings.until());
    put(values, DETACH_SETTING, settings.detach());
    return values;
  }

  public static Optional<StandbySettings> decodeSettings(Map<String, String> values) {
    return text(values, StandbyProtocol.SOURCE_SETTING)
        .map(source ->
            new StandbySettings(
                source,
                values.getOrDefault(StandbyProtocol.ADDRESS_SETTING, ""),
                delay(values),
                text(values, UNTIL_SETTING).map(Instant::parse),
                text(values, DETACH_SETTING).map(Boolean::valueOf)));
  }

  /** Returns the setting with the UID of the UnitSet. */
  public static Map<String, String> encodeSetId(String id) {
    return Map.of(SET_ID_SETTING, id);
  }

  public static Optional<String> decodeSetId(Map<String, String> settings) {
    return text(settings, SET_ID_SETTING);
  }

  public static Map<String, String> encodeAllowed(AllowedStandbys allowed) {
    return Map.of(ALLOW_SETTING, word(allowed));
  }

  /** Returns the setting with the comma-separated kinds of data that a handover may leave out. */
  public static Map<String, String> encodeOmitted(String kinds) {
    return Map.of(settingName("omit"), kinds);
  }

  public static boolean omits(Map<String, String> settings, String kind) {
    return decodeOmitted(settings).contains(kind);
  }

  public static List<String> decodeOmitted(Map<String, String> settings) {
    return List.of(settings.getOrDefault(settingName("omit"), "").strip().split("\\s*,\\s*", -1));
  }

  public static AllowedStandbys decodeAllowed(Map<String, String> settings) {
    return constant(settings, ALLOW_SETTING, AllowedStandbys.AUTHENTICATED);
  }

  public static Map<String, String> encodeClaim(PrimaryClaim claim) {
    var values =
        new HashMap<>(
            Map.of(CLAIM_EPOCH, Long.toString(claim.epoch()), CLAIM_PRIMARY, claim.primary()));
    put(values, CLAIM_POSITION, claim.finalPosition());
    put(values, CLAIM_SET_ID, claim.setId());
    put(values, CLAIM_PREDECESSOR, claim.predecessor());
    put(values, CLAIM_DETACHED_FROM, claim.detachedFrom());
    return values;
  }

  public static Optional<PrimaryClaim> decodeClaim(Map<String, String> values) {
    return number(values, CLAIM_EPOCH)
        .map(epoch ->
            new PrimaryClaim(
                epoch,
                values.getOrDefault(CLAIM_PRIMARY, ""),
                Optional.ofNullable(values.get(CLAIM_POSITION)),
                text(values, CLAIM_SET_ID),
                text(values, CLAIM_PREDECESSOR),
                text(values, CLAIM_DETACHED_FROM)));
  }

  public static Map<String, String> encodePoll(RuntimePoll poll) {
    var values = new HashMap<>(Map.of(StandbyProtocol.POLL, Boolean.toString(poll.isSetReady())));
    put(values, StandbyProtocol.FORCED_EPOCH, poll.forcedEpoch());
    put(
        values,
        StandbyProtocol.PRIMARY_EPOCH,
        Optional.of(poll.primaryEpoch()).filter(epoch -> epoch > 0));
    put(values, StandbyProtocol.HANDOVER_EPOCH, poll.handover().map(PrimaryClaim::epoch));
    put(values, StandbyProtocol.PEER, poll.handover().map(PrimaryClaim::primary));
    put(values, StandbyProtocol.POSITION, poll.handover().flatMap(PrimaryClaim::finalPosition));
    put(values, SUCCESSOR_ID, poll.handover().flatMap(PrimaryClaim::setId));
    return values;
  }

  /** Returns empty for a control request that is no poll. */
  public static Optional<RuntimePoll> decodePoll(Map<String, String> values) {
    return text(values, StandbyProtocol.POLL)
        .map(ready ->
            new RuntimePoll(
                Boolean.parseBoolean(ready),
                number(values, StandbyProtocol.FORCED_EPOCH),
                number(values, StandbyProtocol.PRIMARY_EPOCH).orElse(0L),
                decodeHandover(values)));
  }

  private static Optional<PrimaryClaim> decodeHandover(Map<String, String> values) {
    return number(values, StandbyProtocol.HANDOVER_EPOCH)
        .map(epoch ->
            new PrimaryClaim(
                    epoch,
                    text(values, StandbyProtocol.PEER).orElseThrow(),
                    Optional.of(decodeFinalPosition(values)))
                .withSetId(text(values, SUCCESSOR_ID)));
  }

  /** Returns the result of a demotion. */
  public static Map<String, String> encodeFinalPosition(String position) {
    return Map.of(StandbyProtocol.POSITION, position);
  }

  public static String decodeFinalPosition(Map<String, String> values) {
    return values.getOrDefault(StandbyProtocol.POSITION, "");
  }

  public static Map<String, String> encodeReply(StandbyReply reply) {
    var values = new HashMap<String, String>();
    if (reply.role() != Role.NONE) {
      values.put(StandbyProtocol.ROLE, word(reply.role()));
      values.put(StandbyProtocol.EPOCH, Long.toString(reply.epoch()));
    }
    put(values, StandbyProtocol.PEER, Optional.of(reply.peer()).filter(peer -> !peer.isEmpty()));
    put(values, StandbyProtocol.NEXT_EPOCH, reply.nextEpoch());
    put(values, StandbyProtocol.NOTICE, reply.notice());
    put(values, REFUSAL, reply.refusal());
    put(values, SUCCESSOR_ID, reply.successorId());
    put(values, DETACHED_FROM, reply.detachedFrom());
    values.putAll(encodeFollower(reply.follower()));
    put(values, DIFFERING_PARAMETERS, reply.differingParameters());
    put(values, StandbyProtocol.PROBLEM, reply.problem());
    put(values, StandbyProtocol.POSITION, reply.position());
    put(values, StandbyProtocol.DATA_UNTIL, reply.dataUntil().map(Instant::getEpochSecond));
    put(values, StandbyProtocol.LAG, reply.lag().map(Duration::toSeconds));
    put(
        values,
        StandbyProtocol.DELAY_SETTING,
        Optional.of(reply.delay().toSeconds()).filter(seconds -> seconds > 0));
    putFlag(values, StandbyProtocol.STREAMING, reply.isStreaming());
    putFlag(values, PROMOTION_REFUSED, reply.isPromotionRefused());
    if (reply.divergence() != Divergence.NONE) {
      values.put(
          StandbyProtocol.DIVERGED, Boolean.toString(reply.divergence() == Divergence.RESEEDABLE));
    }
    if (reply.promotion() != Promotion.NONE) {
      values.put(StandbyProtocol.PROMOTION, word(reply.promotion()));
    }
    reply
        .release()
        .ifPresent(release -> {
          values.put(StandbyProtocol.RANK, Long.toString(release.rank()));
          values.put(StandbyProtocol.RELEASED_AT, release.time().toString());
          putFlag(values, StandbyProtocol.INCOMPLETE, release.isIncomplete());
          release
              .facts()
              .forEach((name, value) -> values.put(StandbyProtocol.MEMORY + name, value));
        });
    reply
        .passwords()
        .forEach((user, password) -> values.put(StandbyProtocol.PASSWORD + user, password));
    return values;
  }

  /** Returns the part of a reply that is in a unit's health. It has no passwords. */
  public static Map<String, String> encodeFacts(StandbyReply reply) {
    var facts = new HashMap<>(encodeReply(reply));
    facts.keySet().retainAll(FACTS);
    return facts;
  }

  /** Ignores the engine's own facts, whose names may equal those of a reply. */
  public static StandbyReply decodeFacts(Map<String, String> health) {
    var facts = new HashMap<>(health);
    facts.keySet().retainAll(FACTS);
    return decodeReply(facts);
  }

  /** A role that this version doesn't know counts as {@code CHECKING}, which allows nothing. */
  public static StandbyReply decodeReply(Map<String, String> values) {
    return new StandbyReply(
        values.containsKey(StandbyProtocol.ROLE)
            ? constant(values, StandbyProtocol.ROLE, Role.CHECKING)
            : Role.NONE,
        number(values, StandbyProtocol.EPOCH).orElse(0L),
        values.getOrDefault(StandbyProtocol.PEER, ""),
        number(values, StandbyProtocol.NEXT_EPOCH),
        text(values, StandbyProtocol.NOTICE),
        text(values, REFUSAL),
        text(values, SUCCESSOR_ID),
        text(values, DETACHED_FROM),
        decodeFollower(values),
        text(values, DIFFERING_PARAMETERS),
        text(values, StandbyProtocol.PROBLEM),
        Optional.ofNullable(values.get(StandbyProtocol.POSITION)),
        number(values, StandbyProtocol.DATA_UNTIL).map(Instant::ofEpochSecond),
        number(values, StandbyProtocol.LAG).map(Duration::ofSeconds),
        delay(values),
        values.containsKey(StandbyProtocol.STREAMING),
        text(values, StandbyProtocol.DIVERGED)
            .map(ready ->
                Boolean.parseBoolean(ready) ? Divergence.RESEEDABLE : Divergence.AWAITS_BACKUP)
            .orElse(Divergence.NONE),
        constant(values, StandbyProtocol.PROMOTION, Promotion.NONE),
        values.containsKey(PROMOTION_REFUSED),
        decodeRelease(values),
        withPrefix(values, StandbyProtocol.PASSWORD));
  }

  private static Optional<StandbyReply.Release> decodeRelease(Map<String, String> values) {
    return number(values, StandbyProtocol.RANK)
        .map(rank ->
            new StandbyReply.Release(
                rank,
                Instant.parse(text(values, StandbyProtocol.RELEASED_AT).orElseThrow()),
                values.containsKey(StandbyProtocol.INCOMPLETE),
                withPrefix(values, StandbyProtocol.MEMORY)));
  }

  /** Returns the fields of a unit in a topology's status. */
  public static Map<String, Object> encodeStatus(FollowedSource source) {
    var fields =
        new HashMap<String, Object>(
            Map.of(
                STATUS_SOURCE,
                source.folder(),
                STATUS_EPOCH,
                Long.toString(source.epoch()),
                StandbyProtocol.STREAMING,
                source.isStreaming()));
    source
        .dataUntil()
        .ifPresent(time -> fields.put(StandbyProtocol.DATA_UNTIL, time.getEpochSecond()));
    fields.putAll(encodeFollower(source.follower()));
    source.differingParameters().ifPresent(text -> fields.put(DIFFERING_PARAMETERS, text));
    return fields;
  }

  /** Returns empty for a unit that hasn't answered, or is no standby's. */
  public static Optional<FollowedSource> decodeStatus(Map<String, String> fields) {
    return text(fields, STATUS_SOURCE)
        .map(folder ->
            new FollowedSource(
                folder,
                number(fields, STATUS_EPOCH).orElse(0L),
                Boolean.parseBoolean(fields.get(StandbyProtocol.STREAMING)),
                number(fields, StandbyProtocol.DATA_UNTIL).map(Instant::ofEpochSecond),
                decodeFollower(fields),
                text(fields, DIFFERING_PARAMETERS)));
  }

  private static Map<String, String> encodeFollower(FollowerStatus follower) {
    var values = new HashMap<String, String>();
    if (follower.source() != FollowerStatus.Liveness.UNKNOWN) {
      values.put(SOURCE_LIVENESS, word(follower.source()));
    }
    put(values, UNTIL, follower.until());
    put(values, TARGET, follower.until().map(_ -> word(follower.target())));
    return values;
  }

  private static FollowerStatus decodeFollower(Map<String, String> values) {
    return new FollowerStatus(
        constant(values, SOURCE_LIVENESS, FollowerStatus.Liveness.UNKNOWN),
        text(values, UNTIL).map(Instant::parse),
        constant(values, TARGET, FollowerStatus.Target.NOT_REACHED));
  }

  /** Whether these are the fields of {@link #encodeStatus}. */
  public static boolean isStandbyStatus(Map<String, ?> fields) {
    return fields.containsKey(STATUS_SOURCE);
  }

  /** Returns the values whose keys have a prefix, without it. */
  public static Map<String, String> withPrefix(Map<String, String> values, String prefix) {
    return values.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(
                entry -> entry.getKey().substring(prefix.length()), Map.Entry::getValue));
  }

  private static Duration delay(Map<String, String> values) {
    return Duration.ofSeconds(number(values, StandbyProtocol.DELAY_SETTING).orElse(0L));
  }

  private static Optional<String> text(Map<String, String> values, String key) {
    return Optional.ofNullable(values.get(key)).filter(text -> !text.isEmpty());
  }

  private static Optional<Long> number(Map<String, String> values, String key) {
    return text(values, key).map(Long::valueOf);
  }

  private static <E extends Enum<E>> E constant(
      Map<String, String> values, String key, E otherwise) {
    if (!values.containsKey(key)) {
      return otherwise;
    }
    return Stream.of(otherwise.getDeclaringClass().getEnumConstants())
        .filter(one -> word(one).equals(values.get(key)))
        .findFirst()
        .orElse(otherwise);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static void put(Map<String, String> values, String key, Optional<?> value) {
    value.ifPresent(present -> values.put(key, present.toString()));
  }

  private static void putFlag(Map<String, String> values, String key, boolean isSet) {
    if (isSet) {
      values.put(key, "true");
    }
  }
}
