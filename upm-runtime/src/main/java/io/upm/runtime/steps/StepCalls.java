package io.upm.runtime.steps;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * The GrpcCalls of one object's steps.
 *
 * @param prefix begins their names, so that each is found again after a crash
 * @param metadata gives a name its namespace, labels and owner
 * @param unitSet the set that runs them
 */
public record StepCalls(
    String prefix,
    Function<String, ObjectMeta> metadata,
    List<GrpcCall> existing,
    String unitSet,
    Instant now) {

  String name(String step, int attempt) {
    return "%s-%s-%d".formatted(prefix, step, attempt);
  }

  GrpcCall build(String name, GrpcCallSpec spec) {
    var call = new GrpcCall();
    call.setMetadata(metadata.apply(name));
    call.setSpec(spec);
    return call;
  }
}
