package io.upm.view.planner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.UnitSet;
import io.upm.spi.action.RecoveryActions;
import io.upm.view.ViewException;
import io.upm.view.backup.AccidentSearch;
import io.upm.view.backup.LogFlush;
import java.util.Optional;

/** Plans the call that writes a named restore point into a set's log. */
public final class RestorePoint {
  /** A point that came later than its caller assumes could be after the migration. */
  private static final int DEADLINE_SECONDS = 60;

  private static final int KEEP_CALL_SECONDS = 3600;

  private RestorePoint() {}

  /**
   * Returns a plan with one write, which creates the GrpcCall.
   *
   * @throws ViewException if the name is not allowed, or nothing could be recovered to the point
   */
  public static OperationPlan plan(
      NamespaceReader cluster, UnitSet set, Optional<EngineSpec> engine, String name) {
    if (!name.matches(RecoveryActions.RESTORE_POINT_NAME)) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "The name \"%s\" is not allowed: use %s."
              .formatted(name, RecoveryActions.RESTORE_POINT_NAME_RULE));
    }
    engine
        .filter(spec ->
            spec.actions().stream()
                .noneMatch(one -> one.name().equals(RecoveryActions.CREATE_RESTORE_POINT)))
        .map(_ ->
            "The plugin for %s has no restore points. Take a backup instead: upm backup %s -n %s --name NAME"
                .formatted(
                    set.getSpec().type(),
                    set.getMetadata().getName(),
                    set.getMetadata().getNamespace()))
        .or(() -> AccidentSearch.obstacle(set))
        .or(() ->
            Optional.of(
                    "%1$s has no finished backup yet, so nothing could be recovered to a restore point. Run first: upm backup %1$s -n %2$s"
                        .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace()))
                .filter(_ -> !RecoveryPlanner.hasWindow(cluster, set)))
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
    String primary = LogFlush.primaryOf(set);
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName(primary + "-restore-point-")
            .withNamespace(set.getMetadata().getNamespace())
            .build());
    call.setSpec(
        new GrpcCallSpec(
            primary,
            set.getSpec().type(),
            RecoveryActions.CREATE_RESTORE_POINT,
            JsonNodeFactory.instance.objectNode().put("name", name),
            /* secretRef= */ null,
            KEEP_CALL_SECONDS,
            DEADLINE_SECONDS,
            /* retries= */ 1,
            /* cancel= */ null));
    return new OperationPlan().write(ObjectWrite.create(GrpcCall.class, call));
  }
}
