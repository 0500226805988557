package io.upm.plugin.redis.account;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.spi.Password;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The ACL file that a server loads at its start: one line per user, with password hashes. Changes
 * of a running server's users synchronize on this class, so that none writes back what another has
 * replaced.
 */
public final class AclFile {
  static final String WRITE_FAILED = "the ACL file can't be written";

  private static final int WORDS = 3;

  private final Path file;

  private AclFile(Path file) {
    this.file = file;
  }

  public static AclFile of(Instance instance) {
    return new AclFile(RedisDataLayout.of(instance).users());
  }

  /** The users' lines, in file order. */
  List<String> lines() throws IOException {
    return Files.exists(file)
        ? Files.readAllLines(file).stream()
            .filter(line -> line.split(" ", WORDS).length == WORDS)
            .toList()
        : List.of();
  }

  /** The user name in a line. */
  static String user(String line) {
    return line.split(" ", WORDS)[1];
  }

  /**
   * Writes one user's line. Unlike ACL SAVE, this doesn't persist temporary changes to other users.
   */
  public void put(String user, String line) {
    FileWork.run(WRITE_FAILED, () -> change(user, List.of(line)));
  }

  public void remove(String user) {
    FileWork.run(WRITE_FAILED, () -> change(user, List.of()));
  }

  private void change(String user, List<String> desired) throws IOException {
    List<String> before = lines();
    if (before.stream().filter(line -> user(line).equals(user)).toList().equals(desired)) {
      return;
    }
    var lines = new ArrayList<>(before);
    lines.removeIf(line -> user(line).equals(user));
    lines.addAll(desired);
    OwnerOnly.write(file, lines);
  }

  /** The password hashes in a line. */
  public static List<String> digests(String line) {
    return Arrays.stream(line.split(" "))
        .filter(word -> word.startsWith("#"))
        .map(word -> word.substring(1))
        .toList();
  }

  /** The permissions in a line. */
  public static String rules(String line) {
    return Arrays.stream(line.split(" "))
        .skip(WORDS)
        .filter(word -> !word.startsWith("#") && !word.equals("sanitize-payload"))
        .collect(Collectors.joining(" "));
  }

  /** The permissions that every user of a server has on its Sentinel. */
  public static List<String> sentinelRules() {
    return List.of(ManagedUsers.SENTINEL_DISCOVERY.split(" "));
  }

  public static String digest(Password password) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password.utf8()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
