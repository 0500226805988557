package io.upm.plugin.kafka.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kafka.log.Segment;
import io.upm.testkit.fuzz.Fuzzer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataLogFuzzTest {

  @TempDir Path folder;

  @Test
  void segments() throws IOException {
    Path segment =
        Segment.in(Files.createDirectories(folder.resolve(MetadataTail.PARTITION)), 0).file();
    var voters =
        new VotersRecord()
            .setVoters(
                List.of(
                    new VotersRecord.Voter().setVoterId(1).setVoterDirectoryId(new Uuid(1, 2)),
                    new VotersRecord.Voter().setVoterId(0).setVoterDirectoryId(new Uuid(3, 4))));
    ByteBuffer batch =
        MemoryRecords.withVotersRecord(7, 0, 3, ByteBuffer.allocate(256), voters).buffer();
    var example = new byte[batch.remaining()];
    batch.get(example);
    Files.write(segment, example);
    assertThat(MetadataLog.read(folder).voters()).containsOnlyKeys(0, 1);

    Fuzzer.of(example)
        .mayThrow(IOException.class)
        .run(bytes -> {
          Files.write(segment, bytes);
          Map<Integer, String> read = MetadataLog.read(folder).voters();
          assertThat(read)
              .as("damage must not invent a voter")
              .isIn(Map.of(), Map.of(1, new Uuid(1, 2).toString(), 0, new Uuid(3, 4).toString()));
        });
  }
}
