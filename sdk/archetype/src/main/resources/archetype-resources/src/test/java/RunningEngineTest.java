package ${package};

import io.upm.testkit.RunningEngineContract;

/**
 * Starts the real engine in a container, which the TCK never does. It runs once the image is
 * named: in {@code upm.engine.image} of pom.xml, or with {@code upm plugin build --test-image}.
 */
class RunningEngineTest extends RunningEngineContract {
  RunningEngineTest() {
    super(new TckTest());
  }
}
