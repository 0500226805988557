package io.upm.runtime.connection;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.ParameterValues;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Port;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where and how clients connect to a UnitSet. Has no side effects.
 *
 * @param set the set, with the defaults in its spec
 * @param sharedPorts the port numbers from the shared configuration, by name
 * @param sharedService whether the units are interchangeable, and clients use the set's Service
 */
public record ClientEndpoint(
    UnitSet set, Engine engine, Map<String, Integer> sharedPorts, boolean sharedService) {
  /** For a set whose status has its defaults already. */
  public ClientEndpoint(UnitSet set, Engine engine, Map<String, Integer> sharedPorts) {
    this(
        set,
        engine,
        sharedPorts,
        set.recordedDefaults().filter(DefaultsStatus::sharesService).isPresent());
  }

  /**
   * Returns the host that accepts writes. The units of a set without a topology are independent, so
   * it is the first one, unless they share a Service. A clone has a read-write Service without a
   * topology.
   */
  public String host() {
    String name = set.getMetadata().getName();
    String namespace = set.getMetadata().getNamespace();
    boolean independent = set.getSpec().topology() == null && set.servedClone().isEmpty();
    if (independent && !sharedService) {
      return unitHost(0);
    }
    return (independent || set.getSpec().hasBackend()
            ? Names.service(name)
            : Names.readWriteService(name))
        + "."
        + namespace
        + ".svc";
  }

  /**
   * Returns the host for reads of a set that is or has a standby. A single unit has a read-only
   * Service only while it is a standby.
   */
  public static Optional<String> readOnlyHost(UnitSet set) {
    String name = set.getMetadata().getName();
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.STANDBY))
        .map(standby ->
            Conditions.TRUE.equals(standby.getStatus()) || set.getSpec().units() > 1
                ? Names.readOnlyService(name)
                : Names.readWriteService(name))
        .map(service -> service + "." + set.getMetadata().getNamespace() + ".svc");
  }

  private String unitHost(int ordinal) {
    String name = set.getMetadata().getName();
    return Names.host(
        Names.unit(name, ordinal), Names.headlessService(name), set.getMetadata().getNamespace());
  }

  /** Returns the plugin's description of a connection; empty if it has none. */
  public Optional<ConnectionProfile> profile(String user, String database) {
    UnitSetSpec spec = set.getSpec();
    var ports = new TreeMap<String, Integer>();
    engine
        .descriptor()
        .ports()
        .forEach(
            port -> ports.put(port.name(), sharedPorts.getOrDefault(port.name(), port.number())));
    String mode =
        spec.topology() == null
            ? spec.variable(Names.MODE_VARIABLE).orElse("")
            : spec.topology().mode();
    return engine.connectionProfile(
        new ConnectionRequest(
            host(),
            ports,
            mode,
            parameters(),
            spec.certificateSecret() != null || spec.certificateProfile() != null,
            user,
            database));
  }

  /**
   * Returns the entries of a connection Secret, in the layout of the Service Binding specification.
   */
  SortedMap<String, String> entries(Login login, Optional<String> caCertificate) {
    Port port = engine.descriptor().clientPort();
    ConnectionProfile profile =
        profile(login.user(), login.database())
            .orElseGet(() ->
                new ConnectionProfile(
                    engine.descriptor().engine(),
                    sharedPorts.getOrDefault(port.name(), port.number()),
                    Map.of(),
                    /* requiresLogin= */ true,
                    /* requiresTls= */ false));
    var entries = new TreeMap<>(profile.entries());
    entries.putAll(
        Map.of(
            "type",
            profile.type(),
            "provider",
            "upm",
            "host",
            host(),
            "port",
            Integer.toString(profile.port())));
    if (sharedService) {
      // The clients of a cache distribute their keys over the units themselves.
      entries.putIfAbsent(ConnectionProfile.HOSTS, ConnectionProfile.FILLED_BY_HOST);
    }
    entries.replace(
        ConnectionProfile.HOSTS,
        ConnectionProfile.FILLED_BY_HOST,
        IntStream.range(0, set.getSpec().units())
            .mapToObj(ordinal -> unitHost(ordinal) + ":" + profile.port())
            .collect(Collectors.joining(",")));
    readOnlyHost(set)
        .ifPresent(host -> {
          entries.put(Names.KEY_READ_ONLY_HOST, host);
          entries.put(Names.KEY_READ_ONLY_PORT, Integer.toString(profile.port()));
        });
    if (!login.user().isEmpty()) {
      entries.put("username", login.user());
    }
    login
        .password()
        .ifPresent(password -> {
          entries.put(Names.KEY_PASSWORD, password);
          String credentials =
              ConnectionRequest.encode(login.user())
                  + ":"
                  + ConnectionRequest.encode(password)
                  + "@";
          entries.computeIfPresent(
              ConnectionProfile.URI,
              (_, uri) -> uri.replaceFirst("://", Matcher.quoteReplacement("://" + credentials)));
        });
    caCertificate.ifPresent(pem -> entries.put(Names.KEY_CA_CERTIFICATE, pem));
    return entries;
  }

  /**
   * Returns the entries that a Secret has besides those of this set's proxy: the read-only address,
   * and the address for migrations and dumps, which would leave state in pooled sessions.
   */
  Map<String, String> directEntries(Login login) {
    var direct = new TreeMap<String, String>();
    entries(login, Optional.empty())
        .forEach((key, value) -> {
          switch (key) {
            case "host", "port", ConnectionProfile.URI, ConnectionProfile.JDBC_URL ->
                direct.put("direct-" + key, value);
            case Names.KEY_READ_ONLY_HOST, Names.KEY_READ_ONLY_PORT -> direct.put(key, value);
            default -> {}
          }
        });
    return direct;
  }

  private Map<String, String> parameters() {
    UnitSetSpec spec = set.getSpec();
    return engine
        .supportedVersion(spec)
        .map(engine::parameters)
        .<Map<String, String>>map(catalog -> {
          Map<String, String> values = ParameterValues.text(spec.parameters(), catalog);
          return catalog.check(values).isEmpty() ? catalog.normalize(values) : values;
        })
        .orElse(Map.of());
  }
}
