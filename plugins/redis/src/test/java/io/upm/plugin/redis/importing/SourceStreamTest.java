package io.upm.plugin.redis.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what reaches the target of all that a source may send. */
class SourceStreamTest {
  private static final RedisImportMarker MARKER = RedisImportMarker.running("a1");
  private static final String END_MARK = "m".repeat(40);
  private static final CommandFilter FILTER =
      new CommandFilter(Set.of("set", "multi", "exec", "select", "function|flush"), 16, MARKER);

  private final ByteArrayOutputStream target = new ByteArrayOutputStream();

  @Test
  void passesAWholeTransactionWithoutItsMessages() throws IOException {
    RespConnection source =
        sending(
            commands(
                "MULTI",
                "SELECT 15",
                "PUBLISH __sentinel__:hello x",
                "SET K v",
                "EXEC",
                "SET b c"));

    FILTER.pass(source, target);

    assertThat(received()).isEqualTo(commands("multi", "select 15", "set K v", "exec"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ACL SETUSER admin nopass",
        "config SET dir /",
        "REPLICAOF NO ONE",
        "EVAL return 0",
        "FUNCTION KILL",
        "function|flush",
        "SELECT 16",
        "SELECT"
      })
  void passesNothingOfAnyOtherCommand(String command) throws IOException {
    RespConnection source = sending(commands(command));

    assertThatThrownBy(() -> FILTER.pass(source, target)).hasMessageNotContaining("nopass");
    assertThat(received()).isEmpty();
  }

  @Test
  void restoresTheMarkerAfterTheSourceFlushesItsFunctions() throws IOException {
    FILTER.pass(sending(commands("FUNCTION FLUSH")), target);

    assertThat(received()).containsSubsequence("flush", "LOAD", "upm_import_a1_running");
  }

  @Test
  void refusesAReplyThatWouldFillTheHeap() throws IOException {
    RespConnection source = sending("*1000000\r\n" + ":1\r\n".repeat(1_000_000));

    assertThatThrownBy(() -> source.read(10)).hasMessageContaining("too large");
  }

  @Test
  void computesTheChecksumOfRedis() {
    assertThat(crc("123456789")).isEqualTo(0xE9C6D914C4B8D9CAL);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 48, 100_000})
  void insertsTheMarkerHoweverTheSnapshotArrives(int bytesPerRead) throws IOException {
    String entries = "x".repeat(70_000);
    var in = new ByteArrayInputStream(bytes(withChecksum("REDIS0011" + entries) + END_MARK));

    SnapshotCopy.untilMark(
            (to, at, count) -> in.read(to, at, Math.min(count, bytesPerRead)), END_MARK)
        .writeTo(target, MARKER, _ -> {});

    assertThat(received()).isEqualTo(withChecksum("REDIS0011" + MARKER.rdbEntry() + entries));
  }

  @Test
  void refusesAChangedOrTruncatedSnapshot() {
    byte[] changed = bytes(withChecksum("REDIS0011entries").replace("entries", "entriez"));

    assertThatThrownBy(() -> copy(changed, changed.length)).hasMessageContaining("checksum");
    assertThatThrownBy(() -> copy(changed, changed.length + 1)).hasMessageContaining("truncated");
  }

  private void copy(byte[] snapshot, int length) throws IOException {
    SnapshotCopy.ofLength(new ByteArrayInputStream(snapshot)::read, length)
        .writeTo(target, MARKER, _ -> {});
  }

  private static String withChecksum(String text) {
    long crc = crc(text);
    byte[] checksum = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(crc).array();
    return text + new String(checksum, StandardCharsets.ISO_8859_1);
  }

  private static long crc(String text) {
    var crc = new Crc64();
    crc.update(bytes(text), text.length());
    return crc.value();
  }

  private String received() {
    return target.toString(StandardCharsets.ISO_8859_1);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String commands(String... lines) throws IOException {
    var out = new ByteArrayOutputStream();
    for (String line : lines) {
      RespConnection.writeCommand(out, List.of(line.split(" ")));
    }
    return out.toString(StandardCharsets.ISO_8859_1);
  }

  private static RespConnection sending(String text) throws IOException {
    return new RespConnection(
        new Socket() {
          @Override
          public InputStream getInputStream() {
            return new ByteArrayInputStream(bytes(text));
          }

          @Override
          public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
          }
        });
  }
}
