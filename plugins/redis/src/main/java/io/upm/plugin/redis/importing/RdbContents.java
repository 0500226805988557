package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.RedisEdition;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What an RDB file says about itself. {@code redis-check-rdb} accepts a module's values silently,
 * and a server exits when it loads them, so this walks over all entries (see {@code rdb.h}). After
 * one that it doesn't know, it finds only the data of Redis 8's modules. It leaves the integrity to
 * that program.
 *
 * @param format the magic string and the version; empty if it is not an RDB file
 * @param writer the version of the server that wrote it; empty if that is unknown
 * @param usedMemory the memory of that server in bytes; 0 if that is unknown
 * @param moduleTypes the names of the modules' data types in it
 */
record RdbContents(
    String format, String writer, long usedMemory, boolean ofCluster, Set<String> moduleTypes) {

  static RdbContents read(InputStream file) throws IOException {
    String format = new String(file.readNBytes(9), StandardCharsets.ISO_8859_1);
    if (!format.matches("REDIS\\d{4}|VALKEY\\d{3}")) {
      return new RdbContents("", "", 0, false, Set.of());
    }
    var walk = new Walk(new DataInputStream(file), format.startsWith("VALKEY"));
    walk.run();
    file.transferTo(new ModuleDataDetector(OutputStream.nullOutputStream(), walk.moduleTypes::add));
    Map<String, String> fields = walk.fields;
    String memory = fields.getOrDefault("used-mem", "");
    return new RdbContents(
        format,
        fields.containsKey("valkey-ver")
            ? RedisEdition.VALKEY.qualify(fields.getOrDefault("valkey-ver", ""))
            : fields.getOrDefault("redis-ver", ""),
        memory.matches("\\d{1,18}") ? Long.parseLong(memory) : 0,
        fields.containsKey(Walk.SLOT_INFO),
        Set.copyOf(walk.moduleTypes));
  }

  private static final class Walk {
    static final String SLOT_INFO = "slot-info";

    private static final Set<String> FIELDS =
        Set.of("redis-ver", "valkey-ver", "used-mem", SLOT_INFO);
    private static final int MAX_TEXT_BYTES = 64;
    private static final int MAX_MODULE_TYPES = 100;
    private static final int STREAM_ID_BYTES = 16;

    private final DataInputStream in;
    private final boolean valkey;
    private final Map<String, String> fields = new HashMap<>();
    private final Set<String> moduleTypes = new TreeSet<>();

    private interface Part {
      void skip() throws IOException;
    }

    Walk(DataInputStream in, boolean valkey) {
      this.in = in;
      this.valkey = valkey;
    }

    void run() throws IOException {
      try {
        while (moduleTypes.size() < MAX_MODULE_TYPES) {
          skipEntry(in.readUnsignedByte());
        }
      } catch (EOFException end) {
        // This is the end of the file, or of the part that can be understood.
      }
    }

    private void skipEntry(int code) throws IOException {
      switch (code) {
        case 254, 248 -> length(); // a database's number; an idle time
        case 253 -> in.skipNBytes(Integer.BYTES); // an expiry time in seconds
        case 252 -> in.skipNBytes(Long.BYTES); // an expiry time in milliseconds
        case 251 -> lengths(2); // a database's size
        case 250 -> readField();
        case 249 -> in.skipNBytes(1); // an access frequency
        case 247 -> skipModuleData();
        case 245 -> string(); // a function library
        case 244 -> {
          fields.put(SLOT_INFO, "");
          lengths(3);
        }
        default -> {
          if (code > 25) {
            throw new EOFException();
          }
          string();
          skipValue(code);
        }
      }
    }

    private void readField() throws IOException {
      String name = string();
      String value = string();
      if (FIELDS.contains(name)) {
        fields.putIfAbsent(name, value);
      }
    }

    private void skipValue(int type) throws IOException {
      switch (type) {
        case 0, 9, 10, 11, 12, 13, 16, 17, 20 -> string(); // a string, or a compact encoding
        case 1, 2, 14 -> each(this::string); // a list or a set
        case 3 -> each(this::string, this::skipTextualScore);
        case 4 -> each(this::string, this::string); // a hash
        case 5 -> each(this::string, this::skipLong); // a sorted set
        case 6, 7 -> skipModuleData();
        case 15, 19, 21 -> skipStream(type);
        case 18 -> each(this::length, this::string); // a quicklist
        default -> skipExpiringHash(type);
      }
    }

    private void skipExpiringHash(int type) throws IOException {
      if (valkey && type == 22) {
        each(this::string, this::string, this::skipLong);
      } else if (!valkey && type == 24) {
        skipLong();
        each(this::length, this::string, this::string);
      } else if (!valkey && type == 25) {
        skipLong();
        string();
      } else {
        throw new EOFException();
      }
    }

    private void skipStream(int type) throws IOException {
      Part id = () -> in.skipNBytes(STREAM_ID_BYTES);
      each(this::string, this::string);
      lengths(type == 15 ? 3 : 8);
      each(
          this::string,
          () -> lengths(type == 15 ? 2 : 3),
          () -> each(id, this::skipLong, this::length),
          () -> each(this::string, () -> in.skipNBytes(type == 21 ? 16 : 8), () -> each(id)));
    }

    private void skipModuleData() throws IOException {
      moduleTypes.add(ModuleDataDetector.typeName(length()));
      for (long kind = length(); kind != 0; kind = length()) {
        switch ((int) kind) {
          case 1, 2 -> length();
          case 3 -> in.skipNBytes(Float.BYTES);
          case 4 -> skipLong();
          case 5 -> string();
          default -> throw new EOFException();
        }
      }
    }

    private void skipTextualScore() throws IOException {
      int length = in.readUnsignedByte();
      in.skipNBytes(length < 253 ? length : 0);
    }

    private void skipLong() throws IOException {
      in.skipNBytes(Long.BYTES);
    }

    /** Reads a count, and skips that many elements. */
    private void each(Part... parts) throws IOException {
      for (long left = length(); left > 0; left--) {
        for (Part part : parts) {
          part.skip();
        }
      }
    }

    private void lengths(int count) throws IOException {
      for (int index = 0; index < count; index++) {
        length();
      }
    }

    private long length() throws IOException {
      return length(in.readUnsignedByte());
    }

    private long length(int first) throws IOException {
      if (first < 0x40) {
        return first;
      }
      if (first < 0x80) {
        return (first & 0x3F) << 8 | in.readUnsignedByte();
      }
      return switch (first) {
        case 0x80 -> Integer.toUnsignedLong(in.readInt());
        case 0x81 -> in.readLong();
        default -> throw new EOFException();
      };
    }

    /** Returns a short string. A long or compressed one is skipped, and returned as empty. */
    private String string() throws IOException {
      int first = in.readUnsignedByte();
      return switch (first) {
        case 0xC0 -> Byte.toString(in.readByte());
        case 0xC1 -> Short.toString(Short.reverseBytes(in.readShort()));
        case 0xC2 -> Integer.toString(Integer.reverseBytes(in.readInt()));
        case 0xC3 -> {
          long compressed = length();
          length();
          in.skipNBytes(compressed);
          yield "";
        }
        default -> {
          long length = length(first);
          if (length >= 0 && length <= MAX_TEXT_BYTES) {
            yield new String(in.readNBytes((int) length), StandardCharsets.ISO_8859_1);
          }
          in.skipNBytes(length);
          yield "";
        }
      };
    }
  }
}
