package io.upm.agent.account;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.report.Status;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changed passwords from the Secret to the running engine. The agent keeps using the old
 * passwords until the engine has accepted the new ones. After the overlap period, the old ones are
 * discarded. Not thread-safe.
 */
public final class AccountKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(AccountKeeper.class);

  /** Interval between checks of the Secret, and between attempts at a pending rotation. */
  private static final Duration LOOK = Duration.ofSeconds(3);

  /** A refused password is retried, because the engine's password policy may have changed. */
  private static final Duration REFUSED = Duration.ofSeconds(60);

  private final SecretAccounts accounts;
  private final FirstSecret first;
  private final Clock clock;
  private final Duration overlap;
  private SortedMap<String, String> refused = new TreeMap<>();
  private Status.Accounts status = Status.Accounts.NONE;
  private long lookNanos = System.nanoTime();
  private long againNanos = System.nanoTime();

  /**
   * @param overlap how long previous passwords stay valid together with the new ones
   */
  public AccountKeeper(SecretAccounts accounts, FirstSecret first, Clock clock, Duration overlap) {
    this.accounts = accounts;
    this.first = first;
    this.clock = clock;
    this.overlap = overlap;
  }

  public Status.Accounts status() {
    return status;
  }

  /** Starts or continues a rotation if a check is due. Call it only for an engine that responds. */
  public void look(ActivePlugin plugin, Instance instance, long nowNanos) throws IOException {
    if (nowNanos - lookNanos < 0) {
      return;
    }
    lookNanos = nowNanos + LOOK.toNanos();
    try {
      if (!canChange(plugin)) {
        status =
            new Status.Accounts("", "", 0, first.differing(mounted(plugin, instance)), Map.of());
        return;
      }
      first.forget();
      SortedMap<String, String> mounted = mounted(plugin, instance);
      KnownPasswords known = accounts.book().known();
      if (mounted.isEmpty() || mounted.equals(known.inForce()) && known.begun().isEmpty()) {
        refused = new TreeMap<>();
        settle(plugin, instance, known);
      } else if (!mounted.equals(refused) || nowNanos - againNanos >= 0) {
        change(plugin, instance, mounted, known);
      }
    } catch (PluginDrainedException e) {
      LOG.debug("the plugin was replaced: {}", e.getMessage());
    } catch (PluginException | PluginFault e) {
      status = awaiting(String.valueOf(e.getMessage()), accounts.book().known());
    }
    status = status.withOutdated(accounts.outdated());
  }

  private static boolean canChange(ActivePlugin plugin) {
    return plugin
        .lifecycle()
        .call("live accounts", lifecycle -> lifecycle.liveAccounts().isPresent());
  }

  private SortedMap<String, String> mounted(ActivePlugin plugin, Instance instance) {
    var users = new TreeSet<String>();
    for (Account account : plugin.plugin().descriptor().accounts()) {
      String user = instance.user(account);
      if (!user.isEmpty()) {
        users.add(user);
      }
    }
    return accounts.mounted(users);
  }

  private void change(
      ActivePlugin plugin,
      Instance instance,
      SortedMap<String, String> mounted,
      KnownPasswords known)
      throws IOException {
    KnownPasswords begun = known.beginning(mounted);
    if (!begun.equals(known)) {
      accounts.book().write(begun);
    }
    SortedMap<String, String> second = known.second();
    try {
      Optional<String> awaited =
          ask(
              plugin,
              "change passwords",
              live -> live.change(instance, accounts.of(mounted), accounts.of(second)));
      if (awaited.isPresent()) {
        status = awaiting(awaited.get(), known);
        return;
      }
      KnownPasswords next = known.changedTo(mounted, clock.millis());
      accounts.book().write(next);
      status = awaiting("", next);
      LOG.info("the engine now accepts the Secret's passwords");
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      if (!begun.equals(known)) {
        accounts.book().write(known);
      }
      refused = mounted;
      againNanos = System.nanoTime() + REFUSED.toNanos();
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(status.refused())) {
        LOG.warn("the Secret's passwords were refused: {}", reason);
      }
      status = new Status.Accounts(reason, "", formerUntil(known));
    }
  }

  /** Discards the previous passwords once clients have had time to switch to the current ones. */
  private void settle(ActivePlugin plugin, Instance instance, KnownPasswords known)
      throws IOException {
    if (known.former().isEmpty() || clock.millis() < formerUntil(known)) {
      status = awaiting("", known);
      return;
    }
    Optional<String> awaited =
        ask(
            plugin,
            "discard previous passwords",
            live -> live.settle(instance, accounts.of(known.former())));
    if (awaited.isPresent()) {
      status = awaiting(awaited.get(), known);
      return;
    }
    KnownPasswords next = known.settled();
    accounts.book().write(next);
    status = awaiting("", next);
    LOG.info("the engine no longer accepts the previous passwords");
  }

  private static Optional<String> ask(
      ActivePlugin plugin, String what, Function<LiveAccounts, Optional<String>> question) {
    return plugin
        .lifecycle()
        .call(what, lifecycle -> question.apply(lifecycle.liveAccounts().orElseThrow()));
  }

  private Status.Accounts awaiting(String what, KnownPasswords known) {
    return new Status.Accounts("", what, formerUntil(known));
  }

  /** Returns 0 if there are no previous passwords. */
  private long formerUntil(KnownPasswords known) {
    return known.former().isEmpty() ? 0 : known.sinceMillis() + overlap.toMillis();
  }
}
