package io.upm.plugin.redis.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import io.upm.testkit.fuzz.Fuzzer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ImportFuzzTest {

  private static final RedisImportMarker MARKER = RedisImportMarker.running("a1");

  /**
   * A field, then a string, a list, a sorted set, a stream, an expiring hash and a module's value.
   */
  private static final byte[] RDB =
      HexFormat.of()
          .parseHex(
              "524544495330303132"
                  + "fa08757365642d6d656dc210000000"
                  + "fe00fb0600"
                  + "00016bc30203aabb"
                  + "12016c01020161"
                  + "03017a0101610131"
                  + "15017301016101620000000000000000"
                  + "01016700000000"
                  + "00"
                  + "180168000000000000000001000161"
                  + "0162"
                  + "07016a8145e25238df912c0305027b7d00"
                  + "ff0000000000000000");

  @Test
  void rdbFiles() throws IOException {
    assertThat(RdbContents.read(new ByteArrayInputStream(RDB)).usedMemory()).isEqualTo(16);

    Fuzzer.of(RDB).run(bytes -> RdbContents.read(new ByteArrayInputStream(bytes)));
  }

  @Test
  void snapshotsOfASource() {
    Fuzzer.of(RDB)
        .mayThrow(IOException.class)
        .run(bytes ->
            RdbCopy.ofLength(new ByteArrayInputStream(bytes)::read, bytes.length)
                .writeTo(
                    ModuleDataDetector.refusing(Set.of("search"), OutputStream.nullOutputStream()),
                    MARKER,
                    _ -> {}));
  }

  @Test
  void replies() {
    Fuzzer.of(
            "*4\r\n$3\r\nabc\r\n:-7\r\n*2\r\n+OK\r\n$-1\r\n-ERR no, with args 'a'\r\n",
            "$21\r\ndb0:keys=2,expires=0\n\r\n")
        .including("$10\r\ndb0:keys=x\r\n", "+db0:keys=99999999999999999999\r\n")
        .mayThrow(IOException.class)
        .run(bytes -> {
          RedisInfo info = sending(bytes).info();
          info.keys();
          info.version();
        });
  }

  @Test
  void replicatedCommands() {
    var filter =
        new CommandFilter(Set.of("set", "multi", "exec", "select", "function|flush"), 16, MARKER);
    Fuzzer.of(
            "*1\r\n$5\r\nMULTI\r\n*2\r\n$6\r\nSELECT\r\n$2\r\n15\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n*1\r\n$4\r\nPING\r\n*1\r\n$4\r\nEXEC\r\n",
            "*2\r\n$8\r\nFUNCTION\r\n$5\r\nFLUSH\r\n")
        .mayThrow(IOException.class)
        .run(bytes -> filter.pass(sending(bytes), OutputStream.nullOutputStream()));
  }

  private static RespConnection sending(byte[] bytes) throws IOException {
    return new RespConnection(
        new Socket() {
          @Override
          public InputStream getInputStream() {
            return new ByteArrayInputStream(bytes);
          }

          @Override
          public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
          }
        });
  }
}
