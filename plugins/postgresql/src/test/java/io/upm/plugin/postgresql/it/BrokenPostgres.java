package io.upm.plugin.postgresql.it;

import static java.util.Objects.requireNonNull;

import io.upm.host.capability.PluginCapabilities;
import io.upm.host.codec.RecordCodec;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.testkit.PluginUnderTest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The real plugin with one fault. It declares no capabilities, and has their actions instead, as a
 * plugin of SPI 0.1.4 does.
 */
final class BrokenPostgres {
  private static final RecordCodec CODEC = new RecordCodec(BrokenPostgres.class.getClassLoader());

  private BrokenPostgres() {}

  /** One call of an action, whose parameters a fault may change before it proceeds. */
  record Call(
      Map<String, Object> parameters,
      ActionContext context,
      Function<Map<String, Object>, ActionResult> real) {
    ActionResult proceed() {
      return real.apply(parameters);
    }
  }

  @FunctionalInterface
  interface ActionFault {
    ActionResult run(Call call) throws Exception;
  }

  /** Replaces the result of a method, and may call the real one. */
  @FunctionalInterface
  interface MethodFault {
    @Nullable Object invoke(Object[] arguments, Callable<Object> real) throws Exception;
  }

  static PluginUnderTest withAction(String name, ActionFault fault) {
    return () ->
        replace(
            EnginePlugin.class,
            olderPlugin(),
            "actions",
            (_, real) ->
                ((List<?>) real.call())
                    .stream()
                        .map(action -> (AgentAction<?>) action)
                        .map(one -> one.descriptor().name().equals(name) ? broken(one, fault) : one)
                        .toList());
  }

  static PluginUnderTest withLifecycle(String method, MethodFault fault) {
    return () ->
        replace(
            EnginePlugin.class,
            olderPlugin(),
            "lifecycle",
            (_, real) ->
                replace(EngineLifecycle.class, (EngineLifecycle) real.call(), method, fault));
  }

  private static EnginePlugin olderPlugin() {
    var real = new PostgresPlugin();
    EnginePlugin plugin = replace(EnginePlugin.class, real, "capabilities", (_, _) -> List.of());
    plugin =
        replace(
            EnginePlugin.class,
            plugin,
            "supportsStandby",
            (arguments, _) -> PostgresEngine.isReplicated((String) arguments[0]));
    return replace(
        EnginePlugin.class,
        plugin,
        "actions",
        (arguments, _) -> new PluginCapabilities(real, (AgentContext) arguments[0]).actions());
  }

  private static <P extends Record> AgentAction<?> broken(
      AgentAction<P> action, ActionFault fault) {
    Class<P> type = action.descriptor().parameters();
    return replace(
        AgentAction.class,
        action,
        "run",
        (arguments, _) -> {
          var context = (ActionContext) arguments[1];
          return fault.run(
              new Call(
                  CODEC.writeMap((Record) arguments[0]),
                  context,
                  values -> action.run(CODEC.read(type, values, "parameters").orThrow(), context)));
        });
  }

  private static <T> T replace(Class<T> type, T real, String name, MethodFault fault) {
    return type.cast(
        Proxy.newProxyInstance(
            BrokenPostgres.class.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                return method.getName().equals(name)
                    ? fault.invoke(arguments, () -> method.invoke(real, arguments))
                    : method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw requireNonNull(e.getCause());
              }
            }));
  }
}
