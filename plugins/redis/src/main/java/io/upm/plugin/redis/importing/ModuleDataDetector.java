package io.upm.plugin.redis.importing;

import static java.util.Map.entry;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes a part of an RDB snapshot on, and reports the data of Redis 8's modules in it. Such data
 * begin with the uncompressed 64-bit ID of their type, so it finds them without parsing the other
 * entries, whose encodings change with each release series.
 */
final class ModuleDataDetector extends OutputStream {
  private static final Map<String, String> MODULES_BY_TYPE =
      Map.ofEntries(
          entry("ReJSON-RL", "ReJSON"),
          entry("TSDB-TYPE", "timeseries"),
          entry("MBbloom--", "bf"),
          entry("MBbloomCF", "bf"),
          entry("CMSk-TYPE", "bf"),
          entry("TopK-TYPE", "bf"),
          entry("TDIS-TYPE", "bf"),
          entry("ft_index0", "search"),
          entry("ft_invidx", "search"),
          entry("ft_tagidx", "search"),
          entry("numericdx", "search"),
          entry("scdtype00", "search"),
          entry("trietype0", "search"),
          entry("vectorset", "vectorset"));

  private static final String TYPE_NAME_CHARACTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

  /** {@code RDB_64BITLEN}, which precedes the ID. */
  private static final int LONG_PREFIX = 0x81;

  /** Gets the name of a data type before its ID is passed on completely. */
  interface Listener {
    void found(String type) throws IOException;
  }

  private final OutputStream out;
  private final Listener listener;
  private long lastBytes;

  ModuleDataDetector(OutputStream out, Listener listener) {
    this.out = out;
    this.listener = listener;
  }

  /** Returns a stream that fails at the data of any of these modules. */
  static OutputStream refusing(Set<String> modules, OutputStream out) {
    return new ModuleDataDetector(
        out,
        type -> {
          Optional<String> module = moduleOf(type).filter(modules::contains);
          if (module.isPresent()) {
            throw new ProtocolException(
                "the source has data of the module %s, so the UnitSet needs %s"
                    .formatted(module.get(), RedisImportCheck.MODULES_SETTING));
          }
        });
  }

  static boolean knows(String module) {
    return MODULES_BY_TYPE.containsValue(module);
  }

  static Optional<String> moduleOf(String type) {
    return Optional.ofNullable(MODULES_BY_TYPE.get(type));
  }

  /** Decodes the ID of any module's data type. Its last ten bits are a version. */
  static String typeName(long id) {
    var name = new StringBuilder();
    for (int shift = 58; shift >= 10; shift -= 6) {
      name.append(TYPE_NAME_CHARACTERS.charAt((int) (id >>> shift) & 63));
    }
    return name.toString();
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int start, int count) throws IOException {
    for (int index = start; index < start + count; index++) {
      boolean endsLong = lastBytes >>> 56 == LONG_PREFIX;
      lastBytes = lastBytes << 8 | (bytes[index] & 0xFF);
      if (endsLong && MODULES_BY_TYPE.containsKey(typeName(lastBytes))) {
        listener.found(typeName(lastBytes));
      }
    }
    out.write(bytes, start, count);
  }
}
