package io.upm.testkit.fuzz;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Derives one input from valid examples. The same seed gives the same input. */
final class Mutator {
  /** Enough to show a recursion or a quadratic scan. */
  private static final int STRETCHED_BYTES = 48 << 10;

  private static final int STRETCHES_ONE_IN = 60;

  /** The edges of lengths and counts. */
  private static final long[] NUMBERS = {
    0,
    1,
    2,
    -1,
    -2,
    0x7f,
    0x80,
    0xfe,
    0xff,
    0x7fff,
    0xffff,
    1 << 24,
    1 << 30,
    Integer.MAX_VALUE,
    Integer.MIN_VALUE,
    Long.MAX_VALUE,
    Long.MIN_VALUE
  };

  private static final List<String> WORDS =
      List.of(
          "0",
          "-1",
          "2147483647",
          "2147483648",
          "9223372036854775807",
          "99999999999999999999",
          "1e999999999",
          "\n",
          "\r\n",
          " ",
          "\t",
          "\0",
          "\u00a0",
          "İ",
          "😀",
          "\\",
          "'",
          "\"",
          "`",
          "/*",
          "*/",
          "--",
          "#",
          "$$",
          "(",
          ")",
          "[",
          "]",
          "{",
          "}",
          ",",
          ":",
          ";",
          "-",
          "/",
          "*",
          ".",
          "=");

  private final List<byte[]> examples;
  private final SplittableRandom random;

  Mutator(List<byte[]> examples, long seed) {
    this.examples = examples;
    this.random = new SplittableRandom(seed);
  }

  byte[] input() {
    byte[] input = example();
    for (int edits = 1 + random.nextInt(1 + random.nextInt(6)); edits > 0; edits--) {
      input = edit(input);
    }
    return random.nextInt(STRETCHES_ONE_IN) == 0 ? stretch(input) : input;
  }

  private byte[] example() {
    return examples.get(random.nextInt(examples.size()));
  }

  /** Half of the edits keep the length, so that the rest of a binary format stays in place. */
  private byte[] edit(byte[] input) {
    int at = random.nextInt(input.length + 1);
    return switch (random.nextInt(12)) {
      case 0, 1 -> replace(input, at, 1, new byte[] {(byte) random.nextInt(256)});
      case 2 ->
          replace(
              input,
              at,
              1,
              new byte[] {(byte) ((at < input.length ? input[at] : 0) ^ (1 << random.nextInt(8)))});
      case 3, 4, 5 -> {
        byte[] number = number();
        yield replace(input, at, number.length, number);
      }
      case 6, 7 ->
          replace(
              input,
              at,
              random.nextInt(2),
              WORDS.get(random.nextInt(WORDS.size())).getBytes(StandardCharsets.UTF_8));
      case 8, 9 ->
          replace(input, at, random.nextInt(4), part(example(), random.nextBoolean() ? 16 : 256));
      case 10 -> replace(input, at, 1 + random.nextInt(8), new byte[0]);
      default -> Arrays.copyOf(input, at);
    };
  }

  private byte[] number() {
    long value =
        random.nextInt(4) == 0 ? random.nextInt(64) : NUMBERS[random.nextInt(NUMBERS.length)];
    var bytes = new byte[1 << random.nextInt(4)];
    boolean isBigEndian = random.nextBoolean();
    for (int index = 0; index < bytes.length; index++) {
      bytes[isBigEndian ? bytes.length - 1 - index : index] = (byte) (value >> (Byte.SIZE * index));
    }
    return bytes;
  }

  private byte[] part(byte[] input, int maxBytes) {
    int from = random.nextInt(input.length + 1);
    return Arrays.copyOfRange(
        input, from, Math.min(input.length, from + 1 + random.nextInt(maxBytes)));
  }

  /** Repeats a few bytes in their place. */
  private byte[] stretch(byte[] input) {
    int at = random.nextInt(input.length + 1);
    int length = Math.min(input.length - at, 1 + random.nextInt(1 + random.nextInt(32)));
    var repeated = new ByteArrayOutputStream();
    while (length > 0 && repeated.size() < STRETCHED_BYTES) {
      repeated.write(input, at, length);
    }
    return replace(input, at, 0, repeated.toByteArray());
  }

  private static byte[] replace(byte[] input, int at, int length, byte[] replacement) {
    int end = Math.min(input.length, at + length);
    var result = new ByteArrayOutputStream(input.length + replacement.length);
    result.write(input, 0, at);
    result.writeBytes(replacement);
    result.write(input, end, input.length - end);
    return result.toByteArray();
  }
}
