package io.upm.runtime.recovery;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.RecoveryStatus;
import java.util.List;

/** The next status of a Recovery, and the idempotent writes that precede it. */
record RecoveryDecision(RecoveryStatus status, List<Write> writes) {
  /** What is done to an object. Only a GrpcCall can be cancelled. */
  enum Verb {
    CREATE,
    CANCEL,
    DELETE
  }

  record Write(Verb verb, HasMetadata object) {}
}
