package io.upm.host.capability;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** An action whose work a capability does. */
record AdaptedAction<P extends Record>(
    ActionDescriptor<P> descriptor,
    String description,
    boolean internal,
    BiConsumer<P, ActionContext> checker,
    BiFunction<P, ActionContext, ActionResult> work)
    implements AgentAction<P> {

  /** Returns an internal action that loses no data, can't be cancelled, and has no precheck. */
  static <P extends Record> AdaptedAction<P> of(
      String name,
      Class<P> parameters,
      ActionDescriptor.Engine state,
      String description,
      BiFunction<P, ActionContext, ActionResult> work) {
    return new AdaptedAction<>(
        new ActionDescriptor<>(
            name, parameters, /* destructive= */ false, state, /* cancellable= */ false),
        description,
        /* internal= */ true,
        (_, _) -> {},
        work);
  }

  AdaptedAction<P> cancellable() {
    return with(descriptor.destructive(), /* cancellable= */ true);
  }

  AdaptedAction<P> destructive() {
    return with(/* destructive= */ true, descriptor.cancellable());
  }

  AdaptedAction<P> offeredToUsers() {
    return new AdaptedAction<>(descriptor, description, /* internal= */ false, checker, work);
  }

  AdaptedAction<P> checkedBy(BiConsumer<P, ActionContext> check) {
    return new AdaptedAction<>(descriptor, description, internal, check, work);
  }

  private AdaptedAction<P> with(boolean destructive, boolean cancellable) {
    return new AdaptedAction<>(
        new ActionDescriptor<>(
            descriptor.name(),
            descriptor.parameters(),
            destructive,
            descriptor.engine(),
            cancellable),
        description,
        internal,
        checker,
        work);
  }

  @Override
  public void precheck(P parameters, ActionContext context) {
    checker.accept(parameters, context);
  }

  @Override
  public ActionResult run(P parameters, ActionContext context) {
    return work.apply(parameters, context);
  }
}
