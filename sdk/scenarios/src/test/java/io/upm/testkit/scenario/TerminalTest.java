package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTest {
  @Test
  void findsCommandsUpToTheEndOfTheirClause() {
    String status =
        """
        When it suits: upm restart a -n b. Or this one alone: upm restart unit/a-0 -n b
        Consent with kubectl patch pair a -p '{"x": "y. z"}', or restore the volumes.
        """;

    assertThat(Terminal.commandsIn(status))
        .containsExactly(
            "upm restart a -n b",
            "upm restart unit/a-0 -n b",
            "kubectl patch pair a -p '{\"x\": \"y. z\"}'");
  }

  @Test
  void pastedCommandsGetTheContextAndReportFailure() throws IOException {
    try (var terminal = new Terminal(Path.of("config"), "staging", List.of())) {
      CommandResult result = terminal.paste("cat \"${KUBECONFIG%%:*}\"; exit 3");

      assertThat(result.exitCode()).isEqualTo(3);
      assertThatThrownBy(result::requireSuccess)
          .hasMessageContaining("\"current-context\":\"staging\"");
    }
  }
}
