package io.upm.runtime.recovery;

import io.upm.api.RecoveryStatus;
import io.upm.runtime.steps.Write;
import java.util.List;

/** The next status of a Recovery, and the idempotent writes that precede it. */
record RecoveryDecision(RecoveryStatus status, List<Write> writes) {}
