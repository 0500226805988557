package io.upm.runtime.provision;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unit.UnitIndex;
import java.util.List;

/** Reconciles DatabaseUser objects, with the logic in {@link Provisioning}. */
@ControllerConfiguration(
    name = "databaseuser",
    fieldManager = DatabaseUserReconciler.FIELD_MANAGER,
    generationAwareEventProcessing = false,
    triggerReconcilerOnAllEvents = true)
public final class DatabaseUserReconciler implements Reconciler<DatabaseUser> {
  static final String FIELD_MANAGER = "upm-databaseuser";

  private final Provisioning<DatabaseUser> provisioning;

  public DatabaseUserReconciler(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      Agents agents,
      UnitIndex units,
      TopologyObjects topologies) {
    this.provisioning =
        new Provisioning<>(
            environment,
            engines,
            units,
            topologies,
            new ProvisionKind<>(
                DatabaseUser.class,
                Names.LABEL_DATABASE_USER,
                FIELD_MANAGER,
                DatabaseUser::new,
                Declaration::of,
                new UserAccess(environment, engines, agents)));
  }

  @Override
  public List<EventSource<?, DatabaseUser>> prepareEventSources(
      EventSourceContext<DatabaseUser> context) {
    return provisioning.prepareEventSources(context);
  }

  @Override
  public UpdateControl<DatabaseUser> reconcile(DatabaseUser user, Context<DatabaseUser> context) {
    return provisioning.reconcile(user, context);
  }

  /** Must be called before the informers stop, because their caches look empty afterwards. */
  public void stop() {
    provisioning.stop();
  }

  @Override
  public ErrorStatusUpdateControl<DatabaseUser> updateErrorStatus(
      DatabaseUser user, Context<DatabaseUser> context, Exception failure) {
    return provisioning.handleError(user, failure);
  }
}
