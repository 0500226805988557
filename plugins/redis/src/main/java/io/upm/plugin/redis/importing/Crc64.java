package io.upm.plugin.redis.importing;

import java.util.stream.LongStream;

/** Computes the checksum of an RDB file, CRC-64/Jones. */
final class Crc64 {
  private static final long REFLECTED_POLYNOMIAL = 0x95AC9329AC4BC9B5L;

  private final long[] table = LongStream.range(0, 256).map(Crc64::ofByte).toArray();
  private long value;

  void update(byte[] bytes, int count) {
    long crc = value;
    for (int index = 0; index < count; index++) {
      crc = table[(int) (crc ^ bytes[index]) & 0xFF] ^ (crc >>> 8);
    }
    value = crc;
  }

  long value() {
    return value;
  }

  private static long ofByte(long first) {
    long crc = first;
    for (int bit = 0; bit < 8; bit++) {
      crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ REFLECTED_POLYNOMIAL;
    }
    return crc;
  }
}
