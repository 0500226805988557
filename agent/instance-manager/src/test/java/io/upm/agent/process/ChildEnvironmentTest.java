package io.upm.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChildEnvironmentTest {
  @Test
  void leavesOutWhatIsForTheAgentAlone() {
    var environment =
        new HashMap<>(
            Map.of(
                "UPM_AGENT_ONLY", "ONE,TWO", "ONE", "1", "TWO", "2", "PATH", "/bin", "TZ", "UTC"));

    ChildEnvironment.prepare(environment, Map.of("TWO", "wished", "TZ", "Asia/Tokyo"));

    assertThat(environment).isEqualTo(Map.of("PATH", "/bin", "TZ", "Asia/Tokyo", "TWO", "wished"));
  }

  @Test
  void restoresWhatWasHiddenFromTheAgent() {
    var environment = new HashMap<>(Map.of("UPM_AGENT_ONLY", "LC_ALL", "LC_ALL", "C.UTF-8"));
    environment.put("UPM_CHILD_ONLY_LC_ALL", "de_DE");
    environment.put("UPM_CHILD_ONLY_LD_PRELOAD", "libjemalloc.so");

    ChildEnvironment.prepare(environment, Map.of());

    assertThat(environment).isEqualTo(Map.of("LC_ALL", "de_DE", "LD_PRELOAD", "libjemalloc.so"));
  }

  @Test
  void keepsEverythingWhenNothingIs() {
    var environment = new HashMap<>(Map.of("PATH", "/bin"));

    ChildEnvironment.prepare(environment, Map.of());

    assertThat(environment).isEqualTo(Map.of("PATH", "/bin"));
  }
}
