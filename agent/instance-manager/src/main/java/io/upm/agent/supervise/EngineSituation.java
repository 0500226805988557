package io.upm.agent.supervise;

/**
 * The inputs from which the next step is decided.
 *
 * @param desired the desired state
 * @param availability whether the document and the plugin are available
 * @param engine state of the engine's process
 * @param config state of the configuration
 * @param data content of the data volume; only known with a plugin and a document
 * @param backingOff whether the next attempt is delayed, for example after a failure
 */
record EngineSituation(
    DesiredState desired,
    Availability availability,
    Engine engine,
    Config config,
    Data data,
    boolean backingOff) {
  /** The desired state of the engine. */
  enum DesiredState {
    /** The engine should run. */
    RUN,
    /** The engine should run in a new process. */
    RESTART,
    /** The engine should be stopped. */
    STOPPED,
    /** The engine should stay stopped, and an upgrade to its configuration should be checked. */
    CHECKED,
    /** The container is terminating. */
    END
  }

  /** The content of the data volume. */
  enum Data {
    /** It is empty and must be initialized. */
    EMPTY,
    /** It is empty and awaits a restore by an action. */
    TO_BE_RESTORED,
    /** It contains a database. */
    INITIALIZED
  }

  /** Whether the document and the plugin are available. */
  enum Availability {
    NO_DOCUMENT,
    NO_PLUGIN,
    ALL
  }

  /** The state of the engine's process. */
  enum Engine {
    ABSENT,
    PRESENT,
    /** It was signalled to stop. */
    STOPPING,
    /** It was signalled to stop, and its grace period has expired. */
    OVERDUE
  }

  /** The state of the configuration for the current document and plugin. */
  enum Config {
    /** It must be rendered. */
    DUE,
    /** It is active, but the engine has not validated it. */
    UNCHECKED,
    /** It is active and validated. */
    GOOD,
    /** It was refused, and the last good one is active. */
    LAST_GOOD,
    /** It was refused, and there is no other. */
    REFUSED
  }
}
