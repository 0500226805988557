package io.upm.plugin.redis.replication;

/**
 * Deliberate bugs in the agent's part that lose data or writes. The simulation must detect them.
 */
enum AgentMutant {
  /** It is started with the file that its configuration names, and empty if there is none. */
  READS_THE_CONFIGURED_FILE,

  /** It begins an append-only file before anybody has compared what it had read. */
  SWITCHES_BEFORE_IT_IS_COMPARED,

  /** One that is stopped before that writes a snapshot, which hides its append-only file. */
  SAVES_BEFORE_IT_IS_COMPARED,

  /** A user who is added to the Secret is let in after the server's next start. */
  LETS_NEW_USERS_IN_LATER
}
