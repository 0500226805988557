package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.upm.runtime.agent.AgentView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParameterStatesTest {
  @Test
  void listsTheParametersThatWaitForARestart() {
    var config = new AgentView.Config("digest", true, List.of("pool", "cache"), "", 1, List.of());

    assertThat(ParameterStates.of(config).pendingRestart()).containsExactly("cache", "pool");
    assertThat(ParameterStates.of(AgentView.Config.applied("digest", 1)))
        .isEqualTo(ParameterStates.NONE);
  }

  @Test
  void readsNamesAndRunningValuesFromTheDriftSentences() {
    List<String> drift =
        List.of(
            "pool is \"9\" until the next start, set by root@%, instead of \"5\"",
            "log.mode is \"\" instead of \"a b\": revert it",
            "persisted is set to \"1\" for the next start",
            "unknown differs from spec.parameters: revert it",
            "path is \"\"a\", public\" instead of \"public\"",
            "admin_password is \"swordfish\" instead of \"other\"",
            "This version doesn't accept old. Remove it");

    ParameterStates states =
        ParameterStates.of(new AgentView.Config("digest", false, List.of(), "", 1, drift));

    assertThat(states.drifted())
        .containsExactly("admin_password", "log.mode", "path", "persisted", "pool", "unknown");
    assertThat(states.effective()).containsOnly(entry("pool", "9"), entry("log.mode", ""));
  }
}
