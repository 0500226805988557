package io.upm.spi.topology;

import io.upm.spi.topology.CredentialRef.SecretKeyRef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The parts of a UnitSet that a manager needs to write a topology spec for it.
 *
 * @param name the name of the UnitSet
 * @param mode {@code spec.topology.mode}
 * @param units the client endpoints of its units, by ordinal
 * @param secret the name of its Secret
 * @param users the user name of each account, by purpose
 * @param serviceType {@code spec.topology.service.type}, or {@code ClusterIP}
 * @param cipher the Secret and key with the AES key of its passwords; empty if they are plain
 * @param restarting the name of the unit that is about to be restarted or removed; its {@link
 *     TopologyManager#successor} must take over first
 * @param outside the external address of each unit that has its own external Service, by unit name
 * @param zones the zone of each unit's node, by unit name; an empty string for a node without a
 *     zone, and no entry while the Pod is unscheduled. A unit that is being removed keeps its entry
 *     until its Pod is gone
 * @param backend {@code spec.topology.backend}; always present in the mode of a proxy
 */
public record SetView(
    String name,
    String mode,
    List<Endpoint> units,
    String secret,
    Map<String, String> users,
    String serviceType,
    Optional<SecretKeyRef> cipher,
    Optional<String> restarting,
    Map<String, Outside> outside,
    Map<String, String> zones,
    Optional<Backend> backend) {

  public SetView {
    Objects.requireNonNull(backend, "backend");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(mode, "mode");
    units = List.copyOf(units);
    Objects.requireNonNull(secret, "secret");
    users = Map.copyOf(users);
    Objects.requireNonNull(serviceType, "serviceType");
    Objects.requireNonNull(cipher, "cipher");
    Objects.requireNonNull(restarting, "restarting");
    outside = Map.copyOf(outside);
    zones = Map.copyOf(zones);
  }

  /**
   * Returns a builder with the Secret {@code <name>-secret}, no users, plain passwords and Services
   * of type {@code ClusterIP}.
   */
  public static Builder of(String name, String mode, List<Endpoint> units) {
    return new Builder(name, mode, units);
  }

  /** Returns a copy that is about to restart that unit. */
  public SetView withRestarting(String unit) {
    return new SetView(
        name,
        mode,
        units,
        secret,
        users,
        serviceType,
        cipher,
        Optional.of(unit),
        outside,
        zones,
        backend);
  }

  /** Returns a copy whose units have these external addresses. */
  public SetView withOutside(Map<String, Outside> addresses) {
    return new SetView(
        name,
        mode,
        units,
        secret,
        users,
        serviceType,
        cipher,
        restarting,
        addresses,
        zones,
        backend);
  }

  /** Returns a copy whose units are in these zones. */
  public SetView withZones(Map<String, String> ofUnits) {
    return new SetView(
        name,
        mode,
        units,
        secret,
        users,
        serviceType,
        cipher,
        restarting,
        outside,
        ofUnits,
        backend);
  }

  /** Returns a copy that is a proxy for that database. */
  public SetView withBackend(Backend database) {
    return new SetView(
        name,
        mode,
        units,
        secret,
        users,
        serviceType,
        cipher,
        restarting,
        outside,
        zones,
        Optional.of(database));
  }

  /** Creates the view of a UnitSet that isn't a proxy. */
  public SetView(
      String name,
      String mode,
      List<Endpoint> units,
      String secret,
      Map<String, String> users,
      String serviceType,
      Optional<SecretKeyRef> cipher,
      Optional<String> restarting,
      Map<String, Outside> outside,
      Map<String, String> zones) {
    this(
        name,
        mode,
        units,
        secret,
        users,
        serviceType,
        cipher,
        restarting,
        outside,
        zones,
        Optional.empty());
  }

  /** Creates the view of a UnitSet whose zones are unknown. */
  public SetView(
      String name,
      String mode,
      List<Endpoint> units,
      String secret,
      Map<String, String> users,
      String serviceType,
      Optional<SecretKeyRef> cipher,
      Optional<String> restarting,
      Map<String, Outside> outside) {
    this(name, mode, units, secret, users, serviceType, cipher, restarting, outside, Map.of());
  }

  /** Creates the view of a UnitSet whose units have no Services of their own. */
  public SetView(
      String name,
      String mode,
      List<Endpoint> units,
      String secret,
      Map<String, String> users,
      String serviceType,
      Optional<SecretKeyRef> cipher,
      Optional<String> restarting) {
    this(name, mode, units, secret, users, serviceType, cipher, restarting, Map.of());
  }

  /** Creates the view of a UnitSet with no pending restart. */
  public SetView(
      String name,
      String mode,
      List<Endpoint> units,
      String secret,
      Map<String, String> users,
      String serviceType,
      Optional<SecretKeyRef> cipher) {
    this(name, mode, units, secret, users, serviceType, cipher, Optional.empty());
  }

  /** Creates the view of a UnitSet with plain passwords. */
  public SetView(
      String name,
      String mode,
      List<Endpoint> units,
      String secret,
      Map<String, String> users,
      String serviceType) {
    this(name, mode, units, secret, users, serviceType, Optional.empty());
  }

  /** Builds a {@link SetView}. Each method sets the component of the same name. */
  public static final class Builder {
    private final String name;
    private final String mode;
    private final List<Endpoint> units;
    private String secret;
    private Map<String, String> users = Map.of();
    private String serviceType = "ClusterIP";
    private Optional<SecretKeyRef> cipher = Optional.empty();
    private Optional<String> restarting = Optional.empty();
    private Map<String, Outside> outside = Map.of();

    private Builder(String name, String mode, List<Endpoint> units) {
      this.name = name;
      this.mode = mode;
      this.units = units;
      this.secret = name + "-secret";
    }

    public Builder secret(String value) {
      secret = value;
      return this;
    }

    public Builder users(Map<String, String> value) {
      users = value;
      return this;
    }

    public Builder serviceType(String value) {
      serviceType = value;
      return this;
    }

    public Builder cipher(SecretKeyRef value) {
      cipher = Optional.of(value);
      return this;
    }

    public Builder restarting(String value) {
      restarting = Optional.of(value);
      return this;
    }

    public Builder outside(Map<String, Outside> value) {
      outside = value;
      return this;
    }

    public SetView build() {
      return new SetView(
          name, mode, units, secret, users, serviceType, cipher, restarting, outside);
    }
  }
}
