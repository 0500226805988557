package io.upm.runtime.clone;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.CloneStatus.Attempt;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.runtime.steps.Write;
import io.upm.runtime.steps.Write.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The next state of a Clone's attempt, and the writes that go before it. */
record CloneDecision(
    Attempt attempt, Optional<CopiedData> data, String message, List<Write> writes) {
  CloneDecision with(List<Write> more) {
    return new CloneDecision(
        attempt, data, message, Stream.concat(writes.stream(), more.stream()).toList());
  }

  CloneDecision with(Verb verb, HasMetadata object) {
    return with(List.of(new Write(verb, object)));
  }
}
