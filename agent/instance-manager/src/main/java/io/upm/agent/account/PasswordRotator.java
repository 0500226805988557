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
public final class PasswordRotator {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordRotator.class);

  /** Interval between checks of the Secret, and between attempts at a pending rotation. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);

  /** A refused password is retried, because the engine's password policy may have changed. */
  private static final Duration REFUSED_RETRY_INTERVAL = Duration.ofSeconds(60);

  private final SecretAccounts accounts;
  private final InitialSecret initialSecret;
  private final Clock clock;
  private final Duration overlap;
  private SortedMap<String, String> refused = new TreeMap<>();
  private Status.Accounts status = Status.Accounts.NONE;
  private long nextCheckNanos = System.nanoTime();
  private long retryAtNanos = System.nanoTime();

  /**
   * @param overlap how long previous passwords stay valid together with the new ones
   */
  public PasswordRotator(
      SecretAccounts accounts, InitialSecret initialSecret, Clock clock, Duration overlap) {
    this.accounts = accounts;
    this.initialSecret = initialSecret;
    this.clock = clock;
    this.overlap = overlap;
  }

  public Status.Accounts status() {
    return status;
  }

  /** Starts or continues a rotation if a check is due. Call it only for an engine that responds. */
  public void reconcile(ActivePlugin plugin, Instance instance, long nowNanos) throws IOException {
    if (nowNanos - nextCheckNanos < 0) {
      return;
    }
    nextCheckNanos = nowNanos + CHECK_INTERVAL.toNanos();
    try {
      if (!supportsRotation(plugin)) {
        status =
            new Status.Accounts(
                "", "", 0, initialSecret.changedUsers(secretValues(plugin, instance)), Map.of());
        return;
      }
      initialSecret.delete();
      SortedMap<String, String> mounted = secretValues(plugin, instance);
      KnownPasswords known = accounts.store().known();
      if (mounted.isEmpty() || mounted.equals(known.inForce()) && known.begun().isEmpty()) {
        refused = new TreeMap<>();
        discardPreviousIfDue(plugin, instance, known);
        // No password is outdated, so the Secret needn't be read again.
        return;
      } else if (!mounted.equals(refused) || nowNanos - retryAtNanos >= 0) {
        rotate(plugin, instance, mounted, known);
      }
    } catch (PluginDrainedException e) {
      LOG.debug("the plugin was replaced: {}", e.getMessage());
    } catch (PluginException | PluginFault e) {
      status = awaiting(String.valueOf(e.getMessage()), accounts.store().known());
    }
    status = status.withOutdated(accounts.outdated());
  }

  private static boolean supportsRotation(ActivePlugin plugin) {
    return plugin
        .lifecycle()
        .call("live accounts", lifecycle -> lifecycle.liveAccounts().isPresent());
  }

  private SortedMap<String, String> secretValues(ActivePlugin plugin, Instance instance) {
    var users = new TreeSet<String>();
    for (Account account : plugin.plugin().descriptor().accounts()) {
      String user = instance.user(account);
      if (!user.isEmpty()) {
        users.add(user);
      }
    }
    return accounts.mounted(users);
  }

  private void rotate(
      ActivePlugin plugin,
      Instance instance,
      SortedMap<String, String> mounted,
      KnownPasswords known)
      throws IOException {
    KnownPasswords begun = known.withRotationStarted(mounted);
    if (!begun.equals(known)) {
      accounts.store().write(begun);
    }
    SortedMap<String, String> secondary = known.secondary();
    try {
      Optional<String> awaited =
          callPlugin(
              plugin,
              "change passwords",
              live -> live.change(instance, accounts.of(mounted), accounts.of(secondary)));
      if (awaited.isPresent()) {
        status = awaiting(awaited.get(), known);
        return;
      }
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      if (!begun.equals(known)) {
        accounts.store().write(known);
      }
      refused = mounted;
      retryAtNanos = System.nanoTime() + REFUSED_RETRY_INTERVAL.toNanos();
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(status.refused())) {
        LOG.warn("the Secret's passwords were refused: {}", reason);
      }
      status = new Status.Accounts(reason, "", previousValidUntil(known));
      return;
    }
    KnownPasswords next = known.withRotationDone(mounted, clock.millis());
    accounts.store().write(next);
    LOG.info("the engine now accepts the Secret's passwords");
    discardPreviousIfDue(plugin, instance, next);
  }

  /** Discards the previous passwords once clients have had time to switch to the current ones. */
  private void discardPreviousIfDue(ActivePlugin plugin, Instance instance, KnownPasswords known)
      throws IOException {
    if (known.former().isEmpty()
        || (clock.millis() < previousValidUntil(known)
            && acceptsAnyPrevious(plugin, instance, known))) {
      status = awaiting("", known);
      return;
    }
    Optional<String> awaited =
        callPlugin(
            plugin,
            "discard previous passwords",
            live -> live.settle(instance, accounts.of(known.former())));
    if (awaited.isPresent()) {
      status = awaiting(awaited.get(), known);
      return;
    }
    KnownPasswords next = known.withoutPrevious();
    accounts.store().write(next);
    status = awaiting("", next);
    LOG.info("the engine no longer accepts the previous passwords");
  }

  private static boolean acceptsAnyPrevious(
      ActivePlugin plugin, Instance instance, KnownPasswords known) {
    return callPlugin(
        plugin,
        "check for an overlap period",
        live ->
            known.former().keySet().stream()
                .anyMatch(user -> live.acceptsPrevious(instance, user)));
  }

  private static <T> T callPlugin(
      ActivePlugin plugin, String description, Function<LiveAccounts, T> call) {
    return plugin
        .lifecycle()
        .call(description, lifecycle -> call.apply(lifecycle.liveAccounts().orElseThrow()));
  }

  private Status.Accounts awaiting(String description, KnownPasswords known) {
    return new Status.Accounts("", description, previousValidUntil(known));
  }

  /** Returns 0 if there are no previous passwords. */
  private long previousValidUntil(KnownPasswords known) {
    return known.former().isEmpty() ? 0 : known.sinceMillis() + overlap.toMillis();
  }
}
