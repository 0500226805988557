package io.upm.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.UpmCli;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SuggestedCommandsTest {
  private static final String ADVICE = "Run: upm standby detach orders -n my-shop. Then wait.";

  @Test
  void aSuggestedCommandKeepsTheContext() {
    assertThat(adviceOf("promote", "orders", "--context", "west"))
        .isEqualTo("Run: upm standby detach orders -n my-shop --context west. Then wait.");
    assertThat(adviceOf("promote", "orders", "--context", "it's $1"))
        .contains("-n my-shop --context 'it'\\''s $1'.");
  }

  @Test
  void addsNoContextThatMayBeWrong() {
    assertThat(adviceOf("promote", "orders")).isEqualTo(ADVICE);
    assertThat(adviceOf("switchover", "orders", "--context", "east", "--to-context", "west"))
        .isEqualTo(ADVICE);
  }

  private static String adviceOf(String... arguments) {
    CommandLine command = UpmCli.commandLine().parseArgs(arguments).asCommandLineList().getLast();
    return SuggestedCommands.inContext(command, ADVICE);
  }
}
