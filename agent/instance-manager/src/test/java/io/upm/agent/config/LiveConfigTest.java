package io.upm.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.engine.EngineRun;
import io.upm.agent.engine.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveConfigTest {
  private static final EngineRun RUN =
      new EngineRun(new ProcessIdentity(7, 100), new EngineRun.Start(1, 0, "started"));

  @Test
  void anEngineHasWhatItWasStartedWithOrBroughtTo(@TempDir Path directory) throws IOException {
    Path note = directory.resolve("live");
    var live = new LiveConfig(directory, note);
    assertThat(live.runsWith(RUN, "started")).isTrue();
    assertThat(live.runsWith(RUN, "changed")).isFalse();

    // The previous agent left this file.
    Files.writeString(note, RUN.process() + "\nchanged\n");
    assertThat(live.runsWith(RUN, "changed")).isTrue();

    Files.writeString(note, RUN.process() + "\nchanged\nhalf\n");
    assertThat(live.runsWith(RUN, "changed")).isFalse();
  }
}
