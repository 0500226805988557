package io.upm.plugin.redis.replication;

/**
 * Deliberate bugs in the agent's part that lose data or writes. The simulation must detect them.
 */
enum AgentMutant {
  /** Starts the server from the file that its configuration names, or empty if that is missing. */
  READS_THE_CONFIGURED_FILE,

  /** Enables the AOF before the loaded data were compared with those of the other servers. */
  SWITCHES_BEFORE_IT_IS_COMPARED,

  /** Saves a snapshot if the server stops before that comparison, which hides its AOF. */
  SAVES_BEFORE_IT_IS_COMPARED,

  /** Creates a user that was added to the Secret only at the server's next start. */
  LETS_NEW_USERS_IN_LATER
}
