package io.upm.runtime.call;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.BackupStoreSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import java.util.Optional;
import java.util.Set;

/** Fills in what a call's BackupStore stands for. Has no side effects. */
public final class StoreCalls {
  private StoreCalls() {}

  /**
   * Returns the call with the store's Secret and parameters, unless it has its own.
   *
   * @param accepted the names of the action's parameters
   */
  static GrpcCallSpec resolve(GrpcCallSpec call, BackupStoreSpec store, Set<String> accepted) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    store.actionParameters().forEach(parameters::put);
    parameters.retain(accepted);
    call.parameterTree().properties().forEach(one -> parameters.set(one.getKey(), one.getValue()));
    return new GrpcCallSpec(
        call.targetUnit(),
        call.type(),
        call.action(),
        parameters,
        call.secretRef() == null ? store.secretRef() : call.secretRef(),
        call.ttlSecondsAfterFinished(),
        call.deadlineSeconds(),
        call.retries(),
        call.cancel(),
        call.stopEngine());
  }

  /**
   * Refuses an action that would write unencrypted data to a store that asks for encryption, or
   * would ignore its other settings.
   */
  public static Optional<Problem> checkEncryption(
      String field, String name, BackupStoreSpec store, Set<String> accepted) {
    if (store.asOf() != null && accepted.contains(BackupStoreSpec.DESTINATION)) {
      return Optional.of(
          new Problem(
              field, name, "use a BackupStore without asOf, because this one is read-only"));
    }
    if (store.agentOptions().isPresent() && bypassesAgent(accepted)) {
      return Optional.of(
          new Problem(
              field,
              name,
              "use an S3 store without kmsKey, storageClass, proxy and metadataServer, because this engine's servers write to the bucket themselves"));
    }
    return store.encrypts() && bypassesAgent(accepted)
        ? Optional.of(
            new Problem(
                field,
                name,
                "use a BackupStore without encryption, because this engine can't encrypt its backups"))
        : Optional.empty();
  }

  /**
   * Refuses a store with {@code asOf} for an engine whose servers would read the present objects.
   */
  static Optional<Problem> checkAsOf(String name, BackupStoreSpec store, Engine engine) {
    return engine.backups().keySet().stream()
        .map(engine::actionParameters)
        .filter(accepted -> store.asOf() != null && bypassesAgent(accepted))
        .findAny()
        .map(_ ->
            new Problem(
                "spec.store",
                name,
                "use a BackupStore without asOf, because this engine's servers read the bucket themselves"));
  }

  private static boolean bypassesAgent(Set<String> accepted) {
    return accepted.contains(BackupStoreSpec.DESTINATION)
        && !accepted.contains(BackupStoreSpec.ENCRYPTION);
  }
}
