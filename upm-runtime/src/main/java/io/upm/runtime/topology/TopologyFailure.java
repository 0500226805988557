package io.upm.runtime.topology;

import io.upm.host.archive.PluginKey;
import io.upm.spi.PluginException;
import java.util.Optional;

/**
 * Why an observation or a step failed, for users.
 *
 * @param kind who can fix it
 * @param message the explanation
 * @param step the kind of step that failed; empty if the observation failed
 */
record TopologyFailure(Kind kind, String message, Optional<String> step) {
  /** Who can fix a failure. */
  enum Kind {
    /** The user has to fix the spec. */
    SPEC("InvalidSpec"),
    /** The user has to fix something outside the spec, such as a Secret. */
    INPUT("InvalidInput"),
    /** A retry may succeed. */
    TRANSIENT("SyncTopologyFailed"),
    /** The plugin has a bug. */
    FAULT("SyncTopologyFailed");

    private final String reason;

    Kind(String reason) {
      this.reason = reason;
    }

    /** Returns the reason for the condition {@code TopologyReady}. */
    String reason() {
      return reason;
    }
  }

  static TopologyFailure of(RuntimeException failure, PluginKey plugin, Optional<String> step) {
    String message = String.valueOf(failure.getMessage());
    Kind kind = kind(failure);
    boolean lacksPluginName = kind == Kind.FAULT && !message.contains(plugin.toString());
    return new TopologyFailure(
        kind, lacksPluginName ? "plugin " + plugin + ": " + message : message, step);
  }

  private static Kind kind(RuntimeException failure) {
    if (failure instanceof InvalidSpecException) {
      return Kind.SPEC;
    }
    if (failure instanceof PluginException pluginException) {
      return switch (pluginException.kind()) {
        case USER -> Kind.INPUT;
        case TRANSIENT -> Kind.TRANSIENT;
        case INTERNAL -> Kind.FAULT;
      };
    }
    return Kind.FAULT;
  }
}
