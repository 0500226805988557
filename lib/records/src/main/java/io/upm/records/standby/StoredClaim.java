package io.upm.records.standby;

import java.time.Instant;

/**
 * A claim in a bucket. Its times matter only if it is in the folder of the set that it names.
 *
 * @param since when that set became the primary
 * @param forkedAt up to when it has all commits of its predecessor
 */
public record StoredClaim(PrimaryClaim claim, Instant since, Instant forkedAt) {}
