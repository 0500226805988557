package io.upm.agent.log;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.container.AgentPrograms;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limits of the engine's output file, with the real launcher. */
@Tag("quick")
class EngineOutputIT {
  private static final int KEPT_BYTES = 64 << 10;
  private static final String PREFIX = "2026-11-22 20:15:04.120 UTC [5] ";
  private static final String ENTRY = PREFIX + "LOG:  checkpoint starting: time\n";

  @TempDir private Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  void freesTheOldPartWithoutLosingALine() throws Exception {
    EngineOutput output = create();
    for (int round = 0; round < 10; round++) {
      append(ENTRY.repeat(500));
      output.copy();
    }

    assertThat(copied()).isEqualTo(ENTRY.repeat(5000));
    assertThat(Files.readString(file()).replace("\0", "").length())
        .isBetween(KEPT_BYTES, KEPT_BYTES * 5 / 4);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
  }

  @Test
  void showsNoValueAfterSkippingABacklog() throws Exception {
    EngineOutput output = create();
    append(PREFIX + "STATEMENT:  SELECT 'a\n" + "\tprivate\n".repeat(KEPT_BYTES) + ENTRY);
    output.copy();

    assertThat(copied()).isEqualTo(ENTRY);
  }

  @Test
  void showsNoValueOfALineThatIsSplit() throws Exception {
    EngineOutput output = create();
    String columns = "a,".repeat(LineSplitter.MAX_LINE_BYTES / 2);
    append(PREFIX + "STATEMENT:  SELECT " + columns + "'private\n\tprivate'\n" + ENTRY);
    output.copy();

    assertThat(copied()).endsWith(" [cut]\n" + ENTRY).doesNotContain("private");
  }

  private EngineOutput create() throws IOException {
    var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    var output = new EngineOutput(directory, AgentPrograms.LAUNCHER, KEPT_BYTES, stream);
    output.create();
    return output;
  }

  private Path file() {
    return directory.resolve("engine.log");
  }

  private void append(String text) throws IOException {
    Files.writeString(file(), text, APPEND);
  }

  private String copied() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
