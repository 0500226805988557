package io.upm.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.operations.plan.Redaction;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportZipTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ERROR: syntax error at or near \"hunter2\"",
        "STATEMENT: ALTER ROLE a PASSWORD hunter2",
        "STATEMENT: ALTER ROLE a PASWORD 'hunter2'",
        "\t'hunter2'",
        "SET PASSWORD = \"hunter2\"",
        "password: 'first\n\thunter2'",
        "-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----"
      })
  void masksWhatTheConsoleMasksAlsoInForwardedLines(String line, @TempDir Path folder)
      throws IOException {
    String forwarded =
        "{\"time\":\"now\",\"unit\":\"a-0\",\"source\":\"slow\",\"message\":%s}"
            .formatted(TextNode.valueOf(line));
    Path file = folder.resolve("report.zip");
    try (var zip = new ReportZip(file, new Redaction(List.of()))) {
      zip.put("a.log", String.join("\n", "before", line, forwarded, "after\n"));
    }

    try (var zip = FileSystems.newFileSystem(file)) {
      assertThat(Files.readString(zip.getPath("a.log")))
          .doesNotContain("hunter2")
          .startsWith("before\n")
          .contains("\"source\":\"slow\"")
          .endsWith("\nafter\n");
    }
  }
}
