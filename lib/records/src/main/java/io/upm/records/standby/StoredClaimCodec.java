package io.upm.records.standby;

import io.upm.records.time.StoredTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Knows where claims are in a bucket, and how the times of a {@link StoredClaim} are stored. */
public final class StoredClaimCodec {
  /** Follows a set's name in the folder of its standby records. */
  public static final String RECORDS_SUFFIX = "_standby";

  /** The folder of the claims among those records. */
  public static final String CLAIMS = "claims";

  /** The folder of the standbys' heartbeats. */
  public static final String STANDBYS = "standbys";

  /**
   * Each record since 0.4.0 has this key. Without it, a peer of 0.4.0 lists the folder in each
   * round.
   */
  public static final String ANNOUNCES = "upm:announces";

  private static final String SINCE = "claimSince";
  private static final String FORKED_AT = "claimForkedAt";

  private StoredClaimCodec() {}

  /** Returns the folder of a set's standby records, given that of its backups. */
  public static String recordsOf(String set) {
    return set.replaceFirst("/$", RECORDS_SUFFIX + "/");
  }

  /** Returns the folder of the claims, given that of a set's backups. */
  public static String claimsOf(String set) {
    return recordsOf(set) + CLAIMS + "/";
  }

  /**
   * Encodes a claim.
   *
   * @param release what its writer reported when it stopped following
   */
  public static Map<String, String> encode(PrimaryClaim claim, StandbyReply release) {
    var values = new HashMap<>(StandbyCodec.encodeClaim(claim));
    release.release().ifPresent(end -> values.put(SINCE, end.time().toString()));
    release
        .dataUntil()
        .filter(_ -> release.promotion() != StandbyReply.Promotion.PLANNED)
        .ifPresent(time -> values.put(FORKED_AT, time.toString()));
    return values;
  }

  /**
   * Returns empty for a damaged claim.
   *
   * @param written the time of its manifest, which is the only one that 0.3.0 records
   */
  public static Optional<StoredClaim> decode(Map<String, String> values, Instant written) {
    Instant since = StoredTime.parse(values.get(SINCE)).orElse(written);
    Instant fork = StoredTime.parse(values.get(FORKED_AT)).filter(since::isAfter).orElse(since);
    try {
      return StandbyCodec.decodeClaim(values).map(claim -> new StoredClaim(claim, since, fork));
    } catch (NumberFormatException damaged) {
      return Optional.empty();
    }
  }
}
