package io.upm.hub;

import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInstance;

/** One hub for the nested groups of a class. Each test starts with the recorded objects. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WithFreshRecording {
  private final RecordedCluster recorded;
  final RecordedHub shared;

  WithFreshRecording(Path folder) throws IOException, InterruptedException {
    recorded = RecordedCluster.open();
    shared = RecordedHub.start(recorded, folder);
  }

  @AfterEach
  void restoreTheRecording() {
    recorded.reset();
  }

  @AfterAll
  void stop() throws IOException {
    try (recorded) {
      shared.close();
    }
  }
}
