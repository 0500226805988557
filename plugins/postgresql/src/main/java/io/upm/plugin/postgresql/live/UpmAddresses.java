package io.upm.plugin.postgresql.live;

import io.upm.plugin.kit.FileCache;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.HostRules;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses of the runtime and of the other units in {@code pg_hba.conf}, while {@code
 * superuser_networks} limits the superuser. Both log in as the superuser, and their Pods' addresses
 * change.
 *
 * <p>The units' addresses come from DNS. The runtime reports its own with a control request when
 * the server has rejected it, over the agent's authenticated connection.
 *
 * <p>The same refresh applies a changed key of the Secret that a rule refers to.
 */
public final class UpmAddresses implements AutoCloseable {
  /** The key of the runtime's address in a control request, and in the response if it was added. */
  public static final String ADMIT = "admit";

  private static final Logger LOG = LoggerFactory.getLogger(UpmAddresses.class);
  private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(2);
  private static final String RUNTIME = "runtime";
  private static final String UNIT = "unit";

  private final ProcessRunner processes;
  private final Accounts accounts;
  private final FileCache<Boolean> limited = new FileCache<>();
  private final FileCache<Boolean> hasSecrets = new FileCache<>();
  private long nextLookup = System.nanoTime();
  private @Nullable Thread worker;
  private volatile boolean reloadNeeded;

  public UpmAddresses(ProcessRunner processes, Accounts accounts) {
    this.accounts = accounts;
    this.processes = processes;
  }

  /** Returns the addresses that are known since the container started. */
  static List<String> read(Instance instance) {
    return SettingsFile.read(file(instance)).values().stream()
        .flatMap(addresses -> Stream.of(addresses.split(",", -1)))
        .distinct()
        .toList();
  }

  /** Handles the runtime's control request. Its previous address is no longer admitted. */
  public Map<String, String> admitRuntime(Instance instance, Map<String, String> request) {
    if (!isLimited(instance)) {
      return Map.of();
    }
    String address = parse(request.getOrDefault(ADMIT, ""));
    synchronized (PostgresLiveSettings.class) {
      var addresses = new TreeMap<>(SettingsFile.read(file(instance)));
      addresses.put(RUNTIME, address);
      store(instance, addresses);
    }
    return Map.of(ADMIT, address);
  }

  /** Looks up the other units without waiting for DNS. Each probe calls this. */
  public synchronized void refreshInBackground(Instance instance) {
    if (System.nanoTime() - nextLookup >= 0 && (worker == null || !worker.isAlive())) {
      nextLookup = System.nanoTime() + LOOKUP_INTERVAL.toNanos();
      worker = Thread.ofVirtual().name("postgresql-addresses").start(() -> refresh(instance));
    }
  }

  private void refresh(Instance instance) {
    try {
      if (isLimited(instance)) {
        admitUnits(instance);
      }
      if (hasSecrets(instance)) {
        applySecrets(instance);
      }
    } catch (PluginException e) {
      LOG.warn("pg_hba.conf can't be updated: {}", e.getMessage());
    }
  }

  /** A unit that doesn't resolve keeps its last address, so that a DNS outage locks nobody out. */
  private void admitUnits(Instance instance) {
    var resolved = new TreeMap<String, String>();
    for (Peer peer : instance.peers()) {
      resolve(peer.host()).ifPresent(addresses -> resolved.put(UNIT + peer.ordinal(), addresses));
    }
    List<String> units = instance.peers().stream().map(peer -> UNIT + peer.ordinal()).toList();
    synchronized (PostgresLiveSettings.class) {
      Map<String, String> before = SettingsFile.read(file(instance));
      var addresses = new TreeMap<>(before);
      addresses.keySet().removeIf(key -> key.startsWith(UNIT) && !units.contains(key));
      addresses.putAll(resolved);
      if (reloadNeeded || !addresses.equals(before)) {
        store(instance, addresses);
      }
    }
  }

  private void store(Instance instance, Map<String, String> addresses) {
    reloadNeeded = true;
    SettingsFile.write(file(instance), addresses);
    rewriteRules(instance);
  }

  private void applySecrets(Instance instance) {
    Path rules = PostgresLayout.of(instance).hba();
    synchronized (PostgresLiveSettings.class) {
      String written = FileWork.get("pg_hba.conf can't be read", () -> Files.readString(rules));
      if (reloadNeeded || !written.equals(PostgresLiveSettings.hostRules(instance, accounts))) {
        rewriteRules(instance);
      }
    }
  }

  private boolean hasSecrets(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    return hasSecrets.get(
        List.of(layout.configuration(), layout.liveSettings()),
        () -> HostRules.hasSecrets(PostgresLiveSettings.currentSettings(instance)));
  }

  private void rewriteRules(Instance instance) {
    reloadNeeded = true;
    PostgresLiveSettings.writeHostRules(instance, accounts);
    PostgresPrograms.of(instance).reload(processes);
    reloadNeeded = false;
  }

  private boolean isLimited(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    return limited.get(
        List.of(layout.configuration(), layout.liveSettings()),
        () -> HostRules.limitsSuperuser(PostgresLiveSettings.currentSettings(instance)));
  }

  private static Optional<String> resolve(String host) {
    try {
      return Optional.of(
          Stream.of(InetAddress.getAllByName(host))
              .map(UpmAddresses::text)
              .sorted()
              .collect(Collectors.joining(",")));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  private static String parse(String address) {
    try {
      return text(InetAddress.ofLiteral(address));
    } catch (IllegalArgumentException e) {
      throw PluginException.user("\"%s\" is not an IP address.".formatted(address), e);
    }
  }

  private static String text(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }

  private static Path file(Instance instance) {
    return instance.layout().run().resolve("upm-addresses");
  }

  @Override
  public synchronized void close() {
    if (worker != null) {
      worker.interrupt();
    }
  }
}
