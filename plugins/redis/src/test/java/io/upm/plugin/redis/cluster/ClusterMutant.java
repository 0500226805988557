package io.upm.plugin.redis.cluster;

/** Deliberate bugs that lose data. The simulated histories must detect each of them. */
enum ClusterMutant {
  /** Trusts the address that a server reports for itself, which may be from before its restart. */
  BELIEVES_WHERE_A_SERVER_SAYS_IT_IS,

  /** Restarts a killed source without its keys before a failover, so its replica loses them too. */
  STARTS_A_KILLED_SOURCE_AT_ONCE
}
