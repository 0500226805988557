package io.upm.example.replicas;

import module java.base;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.*;

/**
 * Initializes, starts and probes a server. It runs in the agent. The server always starts
 * read-only, because only {@link Replicas} knows which one is the primary.
 */
final class ReplicasLifecycle implements EngineLifecycle {
  private final Accounts accounts;

  ReplicasLifecycle(Accounts accounts) {
    this.accounts = accounts;
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(RedisServer.data(instance));
  }

  @Override
  public void initialize(Instance instance) {
    if (accounts.password(RedisServer.user(instance)).isEmpty()) {
      throw PluginException.user("the Secret has no password for " + RedisServer.user(instance));
    }
    FileWork.run(
        "the data directory can't be created",
        () -> Files.createDirectories(RedisServer.data(instance)));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    String user = RedisServer.user(instance);
    var text = new StringBuilder("user " + user + " on ~* &* +@all");
    accounts
        .password(user)
        .ifPresent(password ->
            text.append(" #")
                .append(HexFormat.of().formatHex(sha256(password)))
                .append("\nmasteruser ")
                .append(user)
                .append("\nmasterauth ")
                .append(quoted(password))
                .append('\n'));
    Path file = RedisServer.accounts(instance);
    FileWork.run(
        "the accounts can't be written",
        () -> {
          Files.createDirectories(file.getParent());
          Files.deleteIfExists(file);
          Files.createFile(
              file,
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
          Files.writeString(file, text);
        });
    Path config = instance.layout().config().resolve(ReplicasConfig.FILE);
    return new ProcessSpec(
        List.of("redis-server", config.toString()), Map.of(), instance.layout().data());
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  /**
   * The values that {@link Replicas} decides on are facts, because a changed fact is reported at
   * once. Gauges are reported only periodically.
   */
  @Override
  public Health probe(Instance instance) {
    Map<String, String> info;
    try {
      info = RedisServer.local(instance, accounts).info();
    } catch (IOException e) {
      return Health.down("Redis doesn't answer: " + e.getMessage());
    }
    if (!info.getOrDefault("loading", "0").equals("0")) {
      return Health.notReady("Redis is loading its data");
    }
    boolean primary = info.get("role").equals("master");
    boolean linked = info.getOrDefault("master_link_status", "").equals("up");
    String follows =
        primary || ReplicasConfig.NO_PRIMARY.startsWith(info.get("master_host"))
            ? ""
            : info.get("master_host");
    String reason =
        primary || linked
            ? ""
            : follows.isEmpty()
                ? "the server has no role yet"
                : "the replica is not connected to " + follows;
    return new Health(
        true,
        reason.isEmpty(),
        primary ? "primary" : "standby",
        reason,
        Map.of(
            "run",
            info.get("run_id").substring(0, 8),
            "follows",
            follows,
            "linked",
            "" + linked,
            "empty",
            "" + info.keySet().stream().noneMatch(name -> name.matches("db\\d+"))),
        Map.of(
            "offset",
            info.get(primary ? "master_repl_offset" : "slave_repl_offset"),
            "lag",
            info.getOrDefault("master_last_io_seconds_ago", "0")));
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(new ReplicasPasswords(accounts));
  }

  static byte[] sha256(Password password) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(password.utf8());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String quoted(Password password) {
    return HexFormat.of()
        .withPrefix("\\x")
        .formatHex(password.utf8())
        .transform(hex -> '"' + hex + '"');
  }
}
