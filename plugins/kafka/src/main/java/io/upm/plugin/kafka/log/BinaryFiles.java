package io.upm.plugin.kafka.log;

import io.upm.spi.PluginException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.Uuid;

/** Reads and writes UPM's own files, which start with the number of their format and use gzip. */
public final class BinaryFiles {
  private static final int FORMAT = 1;

  private BinaryFiles() {}

  /** Reads one value. */
  public interface Decoder<T> {
    T read(DataInputStream in) throws IOException;
  }

  /** Writes one value. */
  public interface Encoder<T> {
    void write(T value) throws IOException;
  }

  public static DataOutputStream create(Path file) throws IOException {
    var out =
        new DataOutputStream(
            new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file))));
    out.writeInt(FORMAT);
    return out;
  }

  public static <T> T read(Path file, Decoder<T> decoder) throws IOException {
    try (var in =
        new DataInputStream(
            new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file))))) {
      int format = in.readInt();
      if (format != FORMAT) {
        throw PluginException.user(
            "The stored data have format %d, and this plugin reads %d. Upgrade the plugin."
                .formatted(format, FORMAT));
      }
      return decoder.read(in);
    }
  }

  public static <T> void writeList(DataOutputStream out, Collection<T> values, Encoder<T> encoder)
      throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      encoder.write(value);
    }
  }

  public static <T> List<T> readList(DataInputStream in, Decoder<T> decoder) throws IOException {
    var values = new ArrayList<T>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(decoder.read(in));
    }
    return List.copyOf(values);
  }

  /** Unlike {@code writeUTF}, it takes a text of any length. */
  public static void writeText(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  public static String readText(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }

  public static void writeId(DataOutputStream out, Uuid id) throws IOException {
    out.writeLong(id.getMostSignificantBits());
    out.writeLong(id.getLeastSignificantBits());
  }

  public static Uuid readId(DataInputStream in) throws IOException {
    return new Uuid(in.readLong(), in.readLong());
  }
}
