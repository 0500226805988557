package io.upm.plugin.kit.client;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Computes the <a href="https://www.akkadia.org/drepper/SHA-crypt.txt">SHA-crypt</a> password
 * digest with SHA-256. It ignores the specification's limit on the salt length, because MySQL's
 * salts have 20 bytes.
 */
public final class Sha256Crypt {
  private static final String ALPHABET =
      "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  /** A third of the 30 bytes that are encoded in groups of three. Two more bytes remain. */
  private static final int THIRD = 10;

  private Sha256Crypt() {}

  /** Returns the digest, which has 43 characters. */
  public static String digest(byte[] password, byte[] salt, int rounds) {
    byte[] sum = initialDigest(password, salt);
    byte[] passwords = repeated(digestOfRepeated(password, password.length), password.length);
    byte[] salts = repeated(digestOfRepeated(salt, 16 + (sum[0] & 0xff)), salt.length);
    MessageDigest sha256 = sha256();
    for (int round = 0; round < rounds; round++) {
      boolean odd = (round & 1) != 0;
      sha256.update(odd ? passwords : sum);
      if (round % 3 != 0) {
        sha256.update(salts);
      }
      if (round % 7 != 0) {
        sha256.update(passwords);
      }
      sha256.update(odd ? sum : passwords);
      sum = sha256.digest();
    }
    return encode(sum);
  }

  private static byte[] initialDigest(byte[] password, byte[] salt) {
    MessageDigest sha256 = sha256();
    sha256.update(password);
    sha256.update(salt);
    byte[] other = sha256.digest(password);
    sha256.update(password);
    sha256.update(salt);
    sha256.update(repeated(other, password.length));
    for (int bits = password.length; bits > 0; bits >>= 1) {
      sha256.update((bits & 1) != 0 ? other : password);
    }
    return sha256.digest();
  }

  private static byte[] digestOfRepeated(byte[] bytes, int count) {
    MessageDigest sha256 = sha256();
    for (int time = 0; time < count; time++) {
      sha256.update(bytes);
    }
    return sha256.digest();
  }

  /** Repeats the bytes up to the given length. */
  private static byte[] repeated(byte[] bytes, int length) {
    byte[] all = new byte[length];
    for (int index = 0; index < length; index++) {
      all[index] = bytes[index % bytes.length];
    }
    return all;
  }

  /** Encodes groups of three bytes, one from each third of the digest, in rotating order. */
  private static String encode(byte[] sum) {
    var text = new StringBuilder();
    for (int step = 0; step < THIRD; step++) {
      int turn =
          switch (step % 3) {
            case 0 -> 0;
            case 1 -> 2 * THIRD;
            default -> THIRD;
          };
      append(
          text,
          sum[(step + turn) % (3 * THIRD)] & 0xff,
          sum[(step + turn + THIRD) % (3 * THIRD)] & 0xff,
          sum[(step + turn + 2 * THIRD) % (3 * THIRD)] & 0xff);
    }
    append(text, 0, sum[3 * THIRD + 1] & 0xff, sum[3 * THIRD] & 0xff);
    // The last two bytes need only three characters.
    text.setLength(text.length() - 1);
    return text.toString();
  }

  private static void append(StringBuilder text, int high, int middle, int low) {
    int word = high << 16 | middle << 8 | low;
    for (int character = 0; character < 4; character++) {
      text.append(ALPHABET.charAt(word & 0x3f));
      word >>= 6;
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM provides SHA-256", e);
    }
  }
}
