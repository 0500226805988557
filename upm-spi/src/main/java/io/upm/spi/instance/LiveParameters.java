package io.upm.spi.instance;

import io.upm.spi.config.ParameterChange;
import java.nio.file.Path;
import java.util.List;

/**
 * Changes the parameters of a running engine. A configuration is a directory, laid out as in {@link
 * Layout#config()}. The agent makes one call at a time for each instance.
 */
public interface LiveParameters {
  /**
   * Compares two rendered configurations. It only reads their files, and doesn't query the engine.
   *
   * @return every difference that matters to the engine, by name
   */
  List<ParameterChange> changes(Instance instance, Path before, Path after);

  /**
   * Applies the values {@link ParameterChange#after} to a running engine: all of them, or none. It
   * may be called again with values that are already applied. {@link Layout#config()} still has the
   * previous files.
   *
   * @param changes only changes of {@link io.upm.spi.config.Impact#DYNAMIC}
   * @throws io.upm.spi.PluginException of kind USER, with the reason, if the engine rejects a value
   *     and all parameters have their previous values; of another kind if their values are unknown
   */
  void apply(Instance instance, List<ParameterChange> changes);

  /**
   * Returns the configuration drift: parameters that were changed in the running engine and differ
   * from its configuration.
   *
   * @param configuration the configuration that was applied last
   * @return one sentence for each parameter, with its value, its expected value, and how to revert
   *     it. It starts with {@code NAME is "VALUE"}, or with {@code NAME differs} if the value may
   *     be secret. The Unit's status lists those names and values
   * @throws io.upm.spi.PluginException of kind TRANSIENT if the engine can't be queried
   */
  List<String> drift(Instance instance, Path configuration);
}
