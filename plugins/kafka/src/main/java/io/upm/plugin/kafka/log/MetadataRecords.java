package io.upm.plugin.kafka.log;

import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.PluginException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Converts the records of the metadata log, whose values start with a frame, a type and a version.
 */
public final class MetadataRecords {
  private static final int FRAME_VERSION = 1;
  private static final int MAX_FRAME_BYTES = 15;
  private static final int RECORDS_PER_BATCH = 200;

  private MetadataRecords() {}

  /** Returns the records of a batch that have one of these types. */
  public static List<ApiMessage> read(BatchCursor batch, Set<MetadataRecordType> types)
      throws IOException {
    var messages = new ArrayList<ApiMessage>();
    if (batch.isControl()) {
      return messages;
    }
    for (Record stored : batch.records()) {
      var input = new ByteBufferAccessor(stored.value());
      input.readUnsignedVarint();
      int id = input.readUnsignedVarint();
      int version = input.readUnsignedVarint();
      for (MetadataRecordType type : types) {
        if (type.id() == id) {
          messages.add(decode(type, version, input));
        }
      }
    }
    return messages;
  }

  private static ApiMessage decode(MetadataRecordType type, int version, ByteBufferAccessor input) {
    if (version > type.highestSupportedVersion()) {
      throw PluginException.user(
          "Kafka's metadata has version %d of %s, which this plugin can't read. Upgrade the plugin."
              .formatted(version, type));
    }
    ApiMessage message = type.newMetadataRecord();
    message.read(input, (short) version);
    return message;
  }

  /**
   * Writes records in their first versions, which every release reads.
   *
   * @return the offset after the last one
   */
  public static long write(List<ApiMessage> messages, long firstOffset, WritableByteChannel file)
      throws IOException {
    for (int done = 0; done < messages.size(); done += RECORDS_PER_BATCH) {
      SimpleRecord[] batch =
          messages.subList(done, Math.min(messages.size(), done + RECORDS_PER_BATCH)).stream()
              .map(MetadataRecords::encode)
              .toArray(SimpleRecord[]::new);
      ByteBuffer bytes =
          MemoryRecords.withRecords(
                  firstOffset + done, Compression.NONE, /* partitionLeaderEpoch= */ 0, batch)
              .buffer();
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
    }
    return firstOffset + messages.size();
  }

  /** Writes a new file. Only its owner can read it, because it may have credentials. */
  public static void write(List<ApiMessage> messages, Path file) throws IOException {
    var bytes = new ByteArrayOutputStream();
    write(messages, 0, Channels.newChannel(bytes));
    OwnerOnly.write(file, bytes.toByteArray());
  }

  private static SimpleRecord encode(ApiMessage message) {
    short version = message.lowestSupportedVersion();
    ByteBuffer data = MessageUtil.toByteBufferAccessor(message, version).buffer();
    ByteBuffer value = ByteBuffer.allocate(MAX_FRAME_BYTES + data.remaining());
    var output = new ByteBufferAccessor(value);
    output.writeUnsignedVarint(FRAME_VERSION);
    output.writeUnsignedVarint(message.apiKey());
    output.writeUnsignedVarint(version);
    return new SimpleRecord(/* timestamp= */ 0, /* key= */ null, value.put(data).flip());
  }
}
