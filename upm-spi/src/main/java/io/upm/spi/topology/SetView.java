package io.upm.spi.topology;

import io.upm.spi.topology.CredentialRef.SecretKeyRef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A UnitSet, as far as a manager needs it to write a spec for it.
 *
 * @param name name of the UnitSet
 * @param mode {@code spec.topology.mode}
 * @param units its units by ordinal, where clients reach them
 * @param secret name of its Secret
 * @param users user name of each account by purpose
 * @param serviceType {@code spec.topology.service.type}, or {@code ClusterIP}
 * @param cipher Secret and key with the AES key of its passwords; empty when they are plain
 * @param restarting name of the unit that is about to be restarted or removed: its {@link
 *     TopologyManager#successor} is to take over before
 * @param outside where clients outside of Kubernetes reach a unit, by its name; without those that
 *     they don't reach by a Service of its own
 * @param zones zone of the node that a unit's Pod is on, by the unit's name; the empty text for a
 *     node without one, and no entry while the Pod is on none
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
   * Begins one: with the Secret {@code <name>-secret}, no users, plain passwords and Services of
   * type {@code ClusterIP}.
   */
  public static Builder of(String name, String mode, List<Endpoint> units) {
    return new Builder(name, mode, units);
  }

  /** The same set, about to restart that unit. */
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

  /** The same set, whose units clients outside of Kubernetes reach there. */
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

  /** The same set, whose units are in these zones. */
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

  /** The same set, in front of that database. */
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

  /** A UnitSet that isn't a proxy. */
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

  /** A UnitSet of whose Pods it isn't known where they are. */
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

  /** A UnitSet whose units have no Services of their own. */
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

  /** A UnitSet in which nothing is to be restarted. */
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

  /** A UnitSet with plain passwords. */
  public SetView(
      String name,
      String mode,
      List<Endpoint> units,
      String secret,
      Map<String, String> users,
      String serviceType) {
    this(name, mode, units, secret, users, serviceType, Optional.empty());
  }

  /** Makes a {@link SetView}; each method sets the component of its name. */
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
