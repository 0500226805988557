package io.upm.runtime;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a namespace of its own, with the controllers running in it. */
abstract class WithControllers {
  ControllerScene scene;

  @BeforeEach
  void startControllers() throws IOException {
    scene = new ControllerScene();
  }

  @AfterEach
  void stopControllers() {
    if (scene != null) {
      scene.close();
    }
  }
}
