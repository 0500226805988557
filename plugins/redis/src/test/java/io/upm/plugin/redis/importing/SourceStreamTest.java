package io.upm.plugin.redis.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.client.RedisInfo;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    RdbCopy.untilMark((to, at, count) -> in.read(to, at, Math.min(count, bytesPerRead)), END_MARK)
        .writeTo(target, MARKER, _ -> {});

    assertThat(received()).isEqualTo(withChecksum("REDIS0011" + MARKER.rdbEntry() + entries));
  }

  @Test
  void refusesAChangedOrTruncatedSnapshot() {
    byte[] changed = bytes(withChecksum("REDIS0011entries").replace("entries", "entriez"));

    assertThatThrownBy(() -> copy(changed, changed.length)).hasMessageContaining("checksum");
    assertThatThrownBy(() -> copy(changed, changed.length + 1)).hasMessageContaining("truncated");
  }

  @ParameterizedTest
  @CsvSource({
    "8.2.1, ReJSON search bf timeseries, 0, hash, ''",
    "8.2.1, ReJSON search bf timeseries, 0, MBbloomCF, bf",
    "8.2.1, ReJSON search bf timeseries, 1, hash, search",
    "8.2.1, search graph, 0, hash, graph",
    "7.4.0, search, 0, hash, search"
  })
  void needsOnlyTheModulesThatMayHaveData(
      String version, String loaded, int indexes, String type, String needed) throws IOException {
    RespConnection source =
        sending(
            "+search_number_of_indexes:%d\r\n".formatted(indexes)
                + "+OK\r\n*2\r\n+7\r\n*1\r\n+a\r\n+string\r\n"
                + "*2\r\n+0\r\n*1\r\n+b\r\n+%s\r\n".formatted(type));
    RedisInfo info = RedisInfo.parse("redis_version:%s\ndb3:keys=2".formatted(version));

    Set<String> found = SourceModules.findNeeded(source, info, Set.of(loaded.split(" ")));

    assertThat(String.join(" ", found)).isEqualTo(needed);
  }

  @Test
  void stopsASnapshotAtTheDataOfAMissingModule() throws IOException {
    byte[] json = HexFormat.of().parseHex("07016a8145e25238df912c0305027b7d00");
    ModuleDataDetector.refusing(Set.of("search"), target).write(json);
    assertThat(target.toByteArray()).isEqualTo(json);

    OutputStream out = ModuleDataDetector.refusing(Set.of("ReJSON"), target);
    out.write(json, 0, 7);
    assertThatThrownBy(() -> out.write(json, 7, json.length - 7))
        .hasMessageContainingAll("ReJSON", "REDIS_MODULES: image");
  }

  private void copy(byte[] snapshot, int length) throws IOException {
    RdbCopy.ofLength(new ByteArrayInputStream(snapshot)::read, length)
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
