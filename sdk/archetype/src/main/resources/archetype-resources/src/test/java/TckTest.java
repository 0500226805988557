package ${package};

import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePluginContract;

/**
 * Runs the TCK. If your plugin gains features such as topologies, describe them by overriding
 * methods of {@code PluginUnderTest}.
 */
class TckTest extends EnginePluginContract {
  @Override
  public EnginePlugin plugin() {
    return new KeyValuePlugin();
  }
}
