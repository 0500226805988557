package io.upm.plugin.zookeeper.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZookeeperDataFilesTest {
  private static final long EPOCH = 1L << 32;

  @TempDir Path folder;

  @Test
  void takesNoSnapshotThatIsStillBeingWritten() throws IOException {
    writeSnapshot(9);
    Files.writeString(folder.resolve("snapshot.10"), "half");

    assertThat(new ZookeeperDataFiles(folder).linkSnapshot(folder.resolve("link"))).isEqualTo(9);
  }

  @Test
  void copiesJustWhatIsCommittedSinceTheSnapshotAcrossFilesAndEpochs() throws IOException {
    Files.write(folder.resolve("log.1"), log(100, 1, 2, 3));
    Files.write(folder.resolve("log.4"), log(100, 4, EPOCH + 1, EPOCH + 2));

    new ZookeeperDataFiles(folder).copyLog(2, EPOCH + 1, folder.resolve("copy"));

    assertThat(folder.resolve("copy")).hasBinaryContent(log(0, 3, 4, EPOCH + 1));
  }

  @Test
  void refusesLogsWithAGap() throws IOException {
    Files.write(folder.resolve("log.1"), log(0, 1));
    Files.write(folder.resolve("log.3"), log(0, 3));

    assertThatThrownBy(() -> new ZookeeperDataFiles(folder).copyLog(0, 3, folder.resolve("copy")))
        .hasMessageContaining("between 0x1 and 0x3");
  }

  @Test
  void refusesDamageAtTheEndOfAnEpochButNotWhatACrashLeft() throws IOException {
    byte[] older = log(100, 1, 2);
    int mark = older.length - 101;
    older[mark - 1]++;
    Files.write(folder.resolve("log.1"), older);
    Files.write(folder.resolve("log.100000001"), log(0, EPOCH + 1));
    var history = new ZookeeperDataFiles(folder);
    Path copy = folder.resolve("copy");

    assertThatThrownBy(() -> history.copyLog(0, EPOCH + 1, copy))
        .hasMessage("log.1 is damaged after 0x1");

    older[mark] = 0;
    Files.write(folder.resolve("log.1"), older);
    assertThat(history.copyLog(0, EPOCH + 1, copy)).isEqualTo(20);
    assertThat(copy).hasBinaryContent(log(0, 1, EPOCH + 1));
  }

  @Test
  void closesTheSessionsOfASnapshotOnceAndNeverGoesBackWithTheClock() throws IOException {
    ByteBuffer snapshot = ByteBuffer.allocate(37).position(16).putInt(1).putLong(77).putInt(4000);
    Files.write(folder.resolve("snapshot.9"), snapshot.put("\0\0\0\1/".getBytes(UTF_8)).array());
    var history = new ZookeeperDataFiles(folder);

    history.beginEpoch(Instant.parse("2025-01-01T00:00:16Z"));
    assertThat(folder.resolve("currentEpoch")).hasContent("16");
    assertThat(ByteBuffer.wrap(Files.readAllBytes(folder.resolve("log.1000000001"))).getLong(28))
        .isEqualTo(77);

    history.beginEpoch(Instant.EPOCH);
    assertThat(folder.resolve("acceptedEpoch")).hasContent("17");
    assertThat(folder.resolve("log.1100000001")).doesNotExist();
  }

  @Test
  void leavesAFounderNoEmptyLog() throws IOException {
    Path whole = Files.write(folder.resolve("log.1"), log(0));
    Path empty = Files.createFile(folder.resolve("log.2"));

    new ZookeeperDataFiles(folder).beginEpoch(Instant.EPOCH);

    assertThat(empty).doesNotExist();
    assertThat(whole).exists();
  }

  @Test
  void countsHalfOfALeadersSnapshotAsNoData() throws IOException {
    var member = new MemberDirectory(folder);
    Path half = Files.createDirectories(member.versionDirectory()).resolve("snapshot.9.tmp");
    Files.writeString(half, "half");
    assertThat(member.hasSnapshot()).isFalse();

    Files.move(half, half.resolveSibling("snapshot.9"));
    assertThat(member.hasSnapshot()).isTrue();
  }

  @Test
  void backsUpNoSnapshotWithAWrongChecksum() throws IOException {
    flipByte(writeSnapshot(9), 2);

    assertThatThrownBy(() -> new ZookeeperDataFiles(folder).linkSnapshot(folder.resolve("link")))
        .hasMessage("snapshot.9 has a wrong checksum");
  }

  @Test
  void findsTheLastZxidAndTakesAnInterruptedWriteForNoDamage() throws IOException {
    writeSnapshot(1);
    Files.writeString(folder.resolve("snapshot.2"), "half");
    Files.write(folder.resolve("log.1"), log(100, 1, 2));
    byte[] torn = log(0, EPOCH + 1, EPOCH + 2);
    Files.write(folder.resolve("log.100000001"), Arrays.copyOf(torn, torn.length - 5));
    Files.createFile(folder.resolve("log.100000002"));

    assertThat(ZookeeperDataCheck.of(folder).damage()).isEmpty();
    assertThat(ZookeeperDataCheck.of(folder).lastZxid()).isEqualTo(EPOCH + 1);
  }

  @Test
  void findsDamageInEveryByteOfARecordAndCopiesOnlyWhatPrecedesIt() throws IOException {
    writeSnapshot(0);
    Files.write(folder.resolve("log.100000001"), log(0, EPOCH + 1));
    long[] zxids = LongStream.rangeClosed(1, 3000).toArray();
    for (int offset = 16 + 33; offset < 16 + 2 * 33; offset++) {
      flipByte(Files.write(folder.resolve("log.1"), log(100, zxids)), offset);
      ZookeeperDataCheck check = ZookeeperDataCheck.of(folder);
      Path copy = Files.createDirectory(folder.resolve("copy" + offset));
      check.copyIntactPart(copy);

      assertThat(check.damage()).as("byte %d", offset).contains("log.1 is damaged after zxid 0x1");
      assertThat(ZookeeperDataCheck.of(copy).damage()).isEmpty();
      assertThat(ZookeeperDataCheck.of(copy).lastZxid()).isEqualTo(1);
    }
  }

  @Test
  void findsAMissingLogAndAMissingSnapshot() throws IOException {
    Files.write(folder.resolve("log.1"), log(0, 1));
    Files.write(folder.resolve("log.3"), log(0, 3));
    assertThat(ZookeeperDataCheck.of(folder).damage().orElseThrow())
        .endsWith("no complete snapshot");

    writeSnapshot(0);
    assertThat(ZookeeperDataCheck.of(folder).damage().orElseThrow())
        .contains("between 0x1 and 0x3");
    assertThat(ZookeeperDataCheck.of(folder).lastZxid()).isEqualTo(1);
  }

  @Test
  void usesAnOlderSnapshotOnlyAsFarAsTheLogsCoverTheDamagedOne() throws IOException {
    writeSnapshot(0);
    flipByte(writeSnapshot(2), 2);
    Files.write(folder.resolve("log.1"), log(0, 1, 2, EPOCH + 1));
    assertThat(ZookeeperDataCheck.of(folder).damage()).contains("snapshot.2 has a wrong checksum");
    assertThat(ZookeeperDataCheck.of(folder).lastZxid()).isEqualTo(EPOCH + 1);

    Files.write(folder.resolve("log.1"), log(0, 1, EPOCH + 1));
    assertThat(ZookeeperDataCheck.of(folder).lastZxid()).isEqualTo(1);
  }

  @Test
  void purgesAllButThreeIntactSnapshotsAndTheirLogs() throws IOException {
    for (long zxid : new long[] {0, 2, 4, 6, 8}) {
      writeSnapshot(zxid);
      Files.write(folder.resolve("log." + (zxid + 1)), log(0, zxid + 1, zxid + 2));
    }
    flipByte(folder.resolve("snapshot.6"), 2);

    new ZookeeperDataFiles(folder).purge();

    assertThat(folder.toFile().list())
        .hasSize(9)
        .contains("snapshot.2", "log.1")
        .doesNotContain("snapshot.0");
  }

  private Path writeSnapshot(long zxid) throws IOException {
    byte[] content = "content".getBytes(UTF_8);
    var sum = new Adler32();
    sum.update(content);
    ByteBuffer file = ByteBuffer.allocate(content.length + 13).put(content).putLong(sum.getValue());
    return Files.write(
        folder.resolve("snapshot." + Long.toHexString(zxid)),
        file.put("\0\0\0\1/".getBytes(UTF_8)).array());
  }

  private static void flipByte(Path file, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset] = (byte) ~bytes[offset];
    Files.write(file, bytes);
  }

  private static byte[] log(int padding, long... zxids) {
    ByteBuffer log =
        ByteBuffer.allocate(16 + 33 * zxids.length + padding)
            .put("ZKLG".getBytes(UTF_8))
            .putInt(2)
            .putLong(0);
    for (long zxid : zxids) {
      byte[] transaction = ByteBuffer.allocate(20).putLong(12, zxid).array();
      var sum = new Adler32();
      sum.update(transaction);
      log.putLong(sum.getValue()).putInt(transaction.length).put(transaction).put((byte) 'B');
    }
    return log.array();
  }
}
