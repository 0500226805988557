package io.upm.agent.supervise;

import io.upm.agent.plugin.ProbationFiles.Failure;
import io.upm.agent.plugin.ProbationFiles.Probation;
import io.upm.host.archive.PluginKey;
import java.util.Optional;

/** Something that has happened to a plugin version, and may change the {@link ProbationState}. */
sealed interface ProbationEvent {
  /** The agent has started, and read what the previous agent has stored. */
  record Recovered(Optional<Probation> probation, Optional<Failure> rejection)
      implements ProbationEvent {}

  /** The agent loads a version that may end it. */
  record Loading() implements ProbationEvent {}

  /** A version has passed its precheck, and becomes active. */
  record Began(Probation probation, boolean isEngineReady) implements ProbationEvent {}

  /** A version has found the engine ready for long enough. */
  record Verified(PluginKey plugin) implements ProbationEvent {}

  /** The previous version has become active for an attempt to start the engine. */
  record FallbackStarting() implements ProbationEvent {}

  /** The previous version couldn't start the engine either. */
  record FallbackFailed() implements ProbationEvent {}

  /** A version has failed its precheck or its probation. */
  record Rejected(PluginKey plugin, String reason) implements ProbationEvent {}

  /** The runtime has dropped a version, which may then be activated again. */
  record Dropped(String digest) implements ProbationEvent {}

  /** An operation keeps failing in a version that has no fallback. */
  record KeepsFailing(PluginKey plugin, String reason) implements ProbationEvent {}

  /** The active version needs no fallback any more. */
  record Ended() implements ProbationEvent {}

  /** A few seconds have passed. */
  record TimePassed(boolean hasEngineProcess) implements ProbationEvent {}
}
