package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Writes the server's JAAS file. ZooKeeper reads it only at its start, so the passwords of a
 * changed Secret are saved on the volume for the next start.
 */
public final class SaslLogins implements LiveAccounts {
  private static final String FILE = "logins.conf";
  private static final String MEMBERS = "Quorum";

  /**
   * The placeholder for the ensemble's id in the file on the volume. No password can contain it.
   */
  private static final String ENSEMBLE = "\0";

  private final Accounts accounts;
  private final BooleanSupplier hasNoLeader;

  /**
   * Creates the writer.
   *
   * @param hasNoLeader whether the server is running without a leader
   */
  public SaslLogins(Accounts accounts, BooleanSupplier hasNoLeader) {
    this.hasNoLeader = hasNoLeader;
    this.accounts = accounts;
  }

  /**
   * Writes the file. Members authenticate with their ensemble's id as the user name, so servers
   * with different histories never connect, whatever addresses they know. The id is in the password
   * too, because 3.8 checks an unknown name against the password of the previous login.
   */
  public Path forStart(Instance instance, String ensemble) throws IOException {
    Path next = instance.layout().data().resolve(FILE);
    String text = Files.exists(next) ? Files.readString(next) : text(instance, accounts);
    return OwnerOnly.update(
        instance.layout().run().resolve(FILE), text.replace(ENSEMBLE, ensemble));
  }

  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    String text = text(instance, desired);
    String ensemble =
        MemberDirectory.of(instance).state().map(ZookeeperVolumeState::ensemble).orElse("");
    Path next = instance.layout().data().resolve(FILE);
    return FileWork.get(
        "the passwords can't be saved",
        () -> {
          String read = Files.readString(instance.layout().run().resolve(FILE));
          String expected = text.replace(ENSEMBLE, ensemble);
          OwnerOnly.update(next, text);
          return read.equals(expected)
              ? Optional.empty()
              : Optional.of(restartHint(instance.identity().set(), read, expected));
        });
  }

  private String restartHint(String set, String read, String expected) {
    if (read.endsWith(expected.substring(expected.indexOf("\n" + MEMBERS)))) {
      return "a restart, because ZooKeeper reads passwords only at its start: upm restart " + set;
    }
    String all = "upm stop %s, then upm start %s".formatted(set, set);
    // A retained volume has an old password, which the other members may have rotated since.
    return hasNoLeader.getAsBoolean()
        ? "a restart of this unit, which has no leader and an old password: delete"
            + " its Pod. If it still finds no leader: "
            + all
        : "a restart of all units at once, because members need the same password: " + all;
  }

  /** There is nothing to remove, because the server never accepts two passwords. */
  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    return Optional.empty();
  }

  @Override
  public boolean acceptsPrevious(Instance instance, String user) {
    return false;
  }

  private static String text(Instance instance, Accounts from) {
    var users = new StringBuilder();
    for (Account account : List.of(ZookeeperEngine.ADMIN, ZookeeperEngine.APPLICATION)) {
      String user = instance.user(account);
      if (account.required() || from.password(user).isPresent()) {
        users.append(" user_").append(user).append('=').append(quoted("", user, from));
      }
    }
    return """
    Server { org.apache.zookeeper.server.auth.DigestLoginModule required%s; };
    QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_%3$s=%2$s; };
    QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="%3$s" password=%2$s; };
    """
        .formatted(
            users, quoted(ENSEMBLE + ":", instance.user(ZookeeperEngine.MEMBER), from), ENSEMBLE);
  }

  private static String quoted(String prefix, String user, Accounts from) {
    String password =
        from.password(user)
            .map(Password::reveal)
            .filter(text -> !text.isEmpty() && !text.contains(ENSEMBLE))
            .orElseThrow(() ->
                PluginException.user(
                    "the Secret needs a key %s with a password that isn't empty and has no zero byte"
                        .formatted(user)));
    return '"'
        + prefix
        + password
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("\n", "\\n")
            .replace("\r", "\\r")
        + '"';
  }
}
