package io.upm.agent.supervise;

/** The supervisor's next step. */
enum EngineStep {
  /** Wait for an instance document. */
  AWAIT_DOCUMENT,
  /** Wait for a plugin that matches the instance. */
  AWAIT_PLUGIN,
  /** Wait for the backoff after a failure to expire. */
  PAUSE,
  /** Render the configuration, validate it as far as possible, and activate it. */
  CONFIGURE,
  /** Initialize the empty data volume. */
  INITIALIZE,
  /** Wait for an action to restore data to the empty volume. */
  AWAIT_RESTORE,
  /** Start the engine. */
  START,
  /** Monitor the running engine. */
  WATCH,
  /** Signal the engine to stop. */
  STOP,
  /** Wait for the engine to stop within its grace period. */
  AWAIT_STOP,
  /** Kill the engine, because its grace period has expired. */
  KILL,
  /** Leave the engine stopped, as requested. */
  REST,
  /** End the agent. */
  FINISH
}
