package io.upm.plugin.redis.cluster;

/** Deliberate bugs that lose data. The simulated histories must detect each of them. */
enum ClusterMutant {
  /**
   * A server is looked for where it says that it is, which may be where it was before a restart.
   */
  BELIEVES_WHERE_A_SERVER_SAYS_IT_IS,

  /** A killed source without its keys is back before a replica has taken over, which follows it. */
  STARTS_A_KILLED_SOURCE_AT_ONCE
}
