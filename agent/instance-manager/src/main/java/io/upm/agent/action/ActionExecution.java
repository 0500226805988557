package io.upm.agent.action;

import io.upm.agent.inspect.ImageContents;
import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.report.ReportLimits;
import io.upm.agent.store.Mover;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.document.BackupStoreSettings;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs one action of a plugin, from the precheck to the result. Everything happens within one
 * plugin call, so the plugin stays loaded until the action ends.
 *
 * @param order the action and its parameters
 * @param instance the database that the action works on
 * @param agentContext the services that plugins may use
 * @param mover transfers data to and from object stores
 */
record ActionExecution(
    Operations.Request order, Instance instance, AgentContext agentContext, Mover mover) {
  /**
   * Is notified before the action runs. It returns to let the action proceed, or throws to prevent
   * it.
   */
  interface StartCallback {
    void ready(ActionDescriptor<?> descriptor);

    /** Stops the engine, and blocks until it has stopped. */
    void stopEngine() throws InterruptedException;
  }

  ActionResult run(ActivePlugin plugin, StartCallback start, Operation operation) {
    return plugin
        .plugin()
        .call(
            "action " + order.action(),
            loaded -> {
              AgentAction<?> action = find(loaded);
              return run(plugin, action, start, operation);
            });
  }

  private AgentAction<?> find(EnginePlugin loaded) {
    var actions = new PluginCapabilities(loaded, agentContext).actions();
    return actions.stream()
        .filter(one -> one.descriptor().name().equals(order.action()))
        .findFirst()
        .orElseThrow(() ->
            PluginException.user(
                "there is no action \"%s\" here; available actions: %s"
                    .formatted(
                        order.action(),
                        actions.stream()
                            .map(one -> one.descriptor().name())
                            .sorted()
                            .collect(Collectors.joining(", ")))));
  }

  private <P extends Record> ActionResult run(
      ActivePlugin plugin, AgentAction<P> action, StartCallback start, Operation operation) {
    P parameters = parameters(plugin.plugin(), action.descriptor().parameters());
    start.ready(action.descriptor());
    ImageContents.ofThisContainer().requireFor(order.action(), plugin, instance);
    var context = new Context(this, operation);
    if (order.stopsEngineFor(action.descriptor())) {
      context.progress(new ActionContext.Progress(0, 0, "checking preconditions"));
      action.precheck(parameters, context);
      context.progress(new ActionContext.Progress(0, 0, "waiting for the engine to stop"));
      stopEngine(start);
    }
    return action.run(parameters, context);
  }

  private static void stopEngine(StartCallback start) {
    try {
      start.stopEngine();
    } catch (InterruptedException e) {
      throw PluginException.retryable("interrupted before the engine was stopped", e);
    }
  }

  private <P extends Record> P parameters(LoadedPlugin plugin, Class<P> type) {
    try {
      return plugin.codec().read(type, order.parameters(), "parameters").orThrow();
    } catch (IllegalArgumentException e) {
      throw PluginException.user(String.valueOf(e.getMessage()), e);
    }
  }

  /** The context that the action receives. */
  private record Context(ActionExecution work, Operation operation) implements ActionContext {
    @Override
    public Instance instance() {
      return work.instance();
    }

    @Override
    public Accounts accounts() {
      return work.agentContext().accounts();
    }

    @Override
    public ProcessRunner processes() {
      return work.agentContext().processes();
    }

    @Override
    public Optional<Password> secret(String key) {
      return Optional.ofNullable(work.order().secrets().get(key));
    }

    @Override
    public ObjectStore store(StoreLocation location) {
      return work.mover()
          .at(location, secret(BackupStoreSettings.SECRET_KEY).map(Password::reveal).orElse(""));
    }

    @Override
    public void log(String line) {
      operation.log(line);
    }

    @Override
    public void progress(Progress progress) {

      operation.change(builder ->
          builder
              .setDone(progress.done())
              .setTotal(progress.total())
              .setMessage(ReportLimits.shorten(progress.message())));
    }

    @Override
    public boolean cancelled() {
      return operation.cancelled();
    }
  }
}
