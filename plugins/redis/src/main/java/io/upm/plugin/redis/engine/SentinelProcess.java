package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.account.AclFile;
import io.upm.plugin.redis.account.ManagedUsers;
import io.upm.plugin.redis.account.SentinelAccount;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.plugin.redis.sentinel.SentinelConfig;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Starts a Sentinel, in a server's Pod or as its own Unit. A Sentinel saves its state in its
 * configuration file: the monitored source, the other Sentinels and the epochs. That state is kept,
 * and everything else is rewritten before each start.
 */
final class SentinelProcess {
  private static final String FILE = "sentinel.conf";
  private static final String USERS = "users.acl";
  private static final String DIRECTIVE_PREFIX = "sentinel ";

  /** The directives that UPM sets, although Sentinel also writes them. */
  private static final Set<String> MANAGED_DIRECTIVES =
      Set.of(
          "resolve-hostnames",
          "announce-hostnames",
          "announce-ip",
          "announce-port",
          "sentinel-user",
          "sentinel-pass");

  private final Instance instance;
  private final Accounts accounts;
  private final Path directory;

  SentinelProcess(Instance instance, Accounts accounts) {
    this.instance = instance;
    this.accounts = accounts;
    this.directory = RedisDataLayout.of(instance).sentinel();
  }

  /** Starts a Sentinel in a server's Pod. */
  ProcessSpec start() {
    return start(this::withCurrentPorts);
  }

  /** When TLS between peers is turned on or off, the known servers move to their other port. */
  private List<String> withCurrentPorts(List<String> savedLines) {
    boolean usesTls = PeerTls.isActive(instance);
    if (usedTls(savedLines) == usesTls) {
      return savedLines;
    }
    int plain = RedisEngine.port(instance);
    int tls = RedisEngine.tlsPort(instance);
    String server = "^(sentinel (?:monitor|known-replica) \\S+ \\S+) %d\\b";
    return savedLines.stream()
        .map(line ->
            line.replaceFirst(
                server.formatted(usesTls ? plain : tls), "$1 " + (usesTls ? tls : plain)))
        .toList();
  }

  /**
   * Starts a Sentinel as its own Unit. It keeps its id even with a new volume, and forgets a source
   * that it monitored under another master name or at its port for the other protocol.
   */
  ProcessSpec startStandalone() {
    String name = SentinelEngine.masterName(instance.settings());
    boolean usesTls = PeerTls.isActive(instance);
    return start(
        savedLines ->
            Stream.concat(
                    Stream.of(DIRECTIVE_PREFIX + "myid " + id()),
                    savedLines.stream()
                        .filter(line ->
                            isGlobal(line)
                                || (usedTls(savedLines) == usesTls && isAbout(name, line))))
                .toList(),
        "include "
            + ConfWord.of(instance.layout().config().resolve(SentinelConfig.START).toString()));
  }

  private static boolean usedTls(List<String> savedLines) {
    return savedLines.contains("tls-replication yes");
  }

  private static boolean isGlobal(String line) {
    return line.matches("sentinel (current-epoch|sentinel-user) .*");
  }

  private static boolean isAbout(String name, String line) {
    String[] words = line.split(" ", 4);
    return words.length > 2 && words[2].equals(name);
  }

  /** A stable Sentinel id of 40 hexadecimal digits. */
  private String id() {
    return AclFile.digest(Password.of(instance.identity().host())).substring(0, 40);
  }

  /**
   * Writes the files and returns the command.
   *
   * @param keep selects the saved lines to keep
   * @param first the lines to put first
   */
  private ProcessSpec start(UnaryOperator<List<String>> keep, String... first) {
    try {
      OwnerOnly.directory(directory);
      OwnerOnly.write(directory.resolve(USERS), new ManagedUsers(instance, accounts).ofSentinel());
      if (PeerTls.isActive(instance)) {
        new SentinelCertificate(instance, accounts).recordStart();
      }
      Path file = directory.resolve(FILE);
      List<String> savedLines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      OwnerOnly.write(
          file, Stream.concat(Stream.of(first), lines(keep.apply(savedLines)).stream()).toList());
      return new ProcessSpec(
          List.of(RedisEdition.program(instance, "server"), file.toString(), "--sentinel"),
          Map.of(),
          directory);
    } catch (IOException e) {
      throw PluginException.retryable(
          "the Sentinel's files can't be written: " + e.getClass().getSimpleName(), e);
    }
  }

  private List<String> lines(List<String> savedLines) {
    RedisLogin administrator = RedisLogin.administrator(instance, accounts);
    // The topology chooses the user, because only it knows whether all units have the account.
    boolean hasOwnAccount =
        savedLines.stream()
            .anyMatch(line ->
                line.startsWith("sentinel sentinel-user ") && line.contains(SentinelAccount.USER));
    RedisLogin login = hasOwnAccount ? SentinelAccount.insteadOf(administrator) : administrator;
    String password = ConfWord.of(login.password().reveal());
    String user = ConfWord.of(login.user());
    var lines =
        new ArrayList<>(
            List.of(
                "dir " + ConfWord.of(directory.toString()),
                "aclfile " + ConfWord.of(directory.resolve(USERS).toString()),
                "protected-mode no",
                // A Pod's IP address changes, but its DNS name doesn't.
                "sentinel resolve-hostnames yes",
                "sentinel announce-hostnames yes",
                "sentinel announce-ip " + ConfWord.of(instance.identity().host()),
                "sentinel announce-port " + RedisEngine.sentinelPort(instance),
                "sentinel sentinel-user " + user,
                "sentinel sentinel-pass " + password));
    lines.addAll(
        0,
        PeerTls.isActive(instance)
            ? RedisTls.sentinelLines(instance)
            : List.of("port " + RedisEngine.sentinelPort(instance)));
    for (String line : savedLines) {
      String[] words = line.split(" ", 4);
      if (line.startsWith(DIRECTIVE_PREFIX)
          && words.length > 2
          && !MANAGED_DIRECTIVES.contains(words[1])) {
        // Passwords may have changed, and Sentinel saves them without quotes.
        lines.add(
            switch (words[1]) {
              case "auth-user" -> "sentinel auth-user %s %s".formatted(words[2], user);
              case "auth-pass" -> "sentinel auth-pass %s %s".formatted(words[2], password);
              default -> line;
            });
      }
    }
    return lines;
  }
}
