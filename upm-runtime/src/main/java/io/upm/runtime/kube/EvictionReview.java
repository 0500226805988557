package io.upm.runtime.kube;

import java.util.Optional;

/** Answers the eviction webhook. */
@FunctionalInterface
public interface EvictionReview {
  /**
   * @param refusal why the Pod must not be evicted yet
   * @param warning what the eviction will cost
   */
  record Answer(Optional<String> refusal, Optional<String> warning) {
    public static final Answer ALLOWED = new Answer(Optional.empty(), Optional.empty());
  }

  /**
   * @param dryRun if true, nothing may be changed, so there can only be a warning
   */
  Answer review(String namespace, String pod, boolean dryRun);
}
