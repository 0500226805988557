package io.upm.spi.instance;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One database instance as the plugin sees it.
 *
 * @param identity its names and ordinal
 * @param version the engine version that it must run
 * @param mode {@link io.upm.spi.engine.Mode#name()}, or empty
 * @param limits its resource limits
 * @param layout the locations of its files
 * @param settings the UnitSet's environment variables
 * @param ports the number of each {@link io.upm.spi.engine.Port}, by name
 * @param peers all instances of the set, including this one, by ordinal
 */
public record Instance(
    Identity identity,
    EngineVersion version,
    String mode,
    Limits limits,
    Layout layout,
    Map<String, String> settings,
    Map<String, Integer> ports,
    List<Peer> peers) {

  /**
   * The identity of an instance.
   *
   * @param namespace its namespace
   * @param set the name of the UnitSet; the unit's own name for a Unit without one
   * @param unit the name of the Unit, which is also its host name
   * @param ordinal its number in the set, starting at 0; never reused for another unit of the set
   * @param host the DNS name at which the other instances reach it
   */
  public record Identity(String namespace, String set, String unit, int ordinal, String host) {}

  public Instance {
    Objects.requireNonNull(identity, "identity");
    Objects.requireNonNull(version, "version");
    Objects.requireNonNull(mode, "mode");
    Objects.requireNonNull(limits, "limits");
    Objects.requireNonNull(layout, "layout");
    settings = Map.copyOf(settings);
    ports = Map.copyOf(ports);
    peers = List.copyOf(peers);
  }

  /** Returns the user name of an account: the value of its variable, or its default. */
  public String user(io.upm.spi.engine.Account account) {
    return settings.getOrDefault(account.variable(), account.defaultUser());
  }
}
