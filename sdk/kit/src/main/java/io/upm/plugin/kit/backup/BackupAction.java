package io.upm.plugin.kit.backup;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.store.ObjectStore;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Base class for an action that backs up a running server. Such backups can be scheduled. They are
 * deleted by {@link DiscardBackup}, which the plugin must offer too. A subclass only implements
 * {@code run}:
 *
 * <pre>{@code
 * public ActionResult run(BackupParameters parameters, ActionContext context) {
 *   try (NewBackup backup = begin(parameters, context)) {
 *     Snapshot snapshot = takeSnapshot(context);
 *     backup.putFile("snapshot", snapshot.file());
 *     Map<String, String> position = Map.of("revision", snapshot.revision());
 *     backup.publish(position);
 *     return backup.result(position);
 *   }
 * }
 * }</pre>
 *
 * @param <P> the parameters: {@link BackupParameters}, or a record with more components
 */
public abstract class BackupAction<P extends Record> implements AgentAction<P> {
  private final EngineDescriptor engine;
  private final ActionDescriptor<P> descriptor;
  private final InstantSource clock;

  /**
   * Creates the action.
   *
   * @param name the action's name, which is also the method in its manifests
   */
  protected BackupAction(
      EngineDescriptor engine, String name, Class<P> parameters, InstantSource clock) {
    this.engine = engine;
    this.descriptor = new ActionDescriptor<>(name, parameters, false, Engine.RUNNING, true);
    this.clock = clock;
  }

  @Override
  public final ActionDescriptor<P> descriptor() {
    return descriptor;
  }

  @Override
  public String description() {
    return "Stores a backup of the running server in an object store.";
  }

  @Override
  public final Optional<BackupDescriptor> backup() {
    return Optional.of(new BackupDescriptor(DiscardBackup.NAME));
  }

  /** Throws if a backup must not begin in the set's folder. By default it always may. */
  protected void checkFolder(Place set, Supplier<ObjectStore> store, ActionContext context) {}

  protected final InstantSource clock() {
    return clock;
  }

  /**
   * Starts a backup at an unused location in the set's folder, and removes the unit's incomplete
   * earlier uploads there.
   *
   * @throws io.upm.spi.PluginException of kind USER if the parameters or the Secret are invalid
   */
  protected final NewBackup begin(BackupParameters parameters, ActionContext context) {
    return begin(descriptor.name(), set -> set, parameters, context);
  }

  /**
   * Starts a backup of another kind, which is stored in a separate folder.
   *
   * @param method the method to record in the manifest
   * @param folder maps the set's backup folder to the folder for this kind
   */
  protected final NewBackup begin(
      String method,
      UnaryOperator<Place> folder,
      BackupParameters parameters,
      ActionContext context) {
    Place set = Place.of("destination", parameters.destination()).of(context.instance().identity());
    checkFolder(
        set, () -> set.openStore(parameters.endpoint(), parameters.region(), context), context);
    return new NewBackup(
        new NewBackup.Origin(engine.engine(), method, clock), folder, parameters, context);
  }
}
