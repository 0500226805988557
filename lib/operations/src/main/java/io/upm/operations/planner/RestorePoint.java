package io.upm.operations.planner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.PrimaryCall;
import io.upm.spi.action.RecoveryActions;
import java.time.Duration;
import java.util.Optional;

/** Plans the call that writes a named restore point into a set's log. */
public final class RestorePoint {
  /** A point that came later than its caller assumes could be after the migration. */
  private static final PrimaryCall CREATE =
      new PrimaryCall(
          RecoveryActions.CREATE_RESTORE_POINT,
          "restore-point",
          Duration.ofMinutes(1),
          /* retries= */ 1);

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
    String setName = set.getMetadata().getName();
    String backup = "upm backup %s -n %s".formatted(setName, set.getMetadata().getNamespace());
    if (engine.filter(spec -> !spec.hasAction(RecoveryActions.CREATE_RESTORE_POINT)).isPresent()) {
      String message =
          "The plugin for %s has no restore points. Take a backup instead"
              .formatted(set.getSpec().type());
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s: %s --name NAME".formatted(message, backup),
          message + ".");
    }
    AccidentSearch.obstacle(set)
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
    if (!RecoveryPlanner.hasWindow(cluster, set)) {
      throw ViewException.withCommand(
          ViewException.Kind.REFUSED,
          "%s has no finished backup yet, so nothing could be recovered to a restore point."
              .formatted(setName),
          "Run first: " + backup);
    }
    GrpcCall call = CREATE.build(set, JsonNodeFactory.instance.objectNode().put("name", name));
    return new OperationPlan().write(ObjectWrite.create(GrpcCall.class, call));
  }
}
