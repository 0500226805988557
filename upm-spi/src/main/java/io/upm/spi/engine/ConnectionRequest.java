package io.upm.spi.engine;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a plugin needs to describe how a client connects.
 *
 * @param host the host that accepts writes
 * @param ports the port numbers by name
 * @param mode the set's mode; empty for none
 * @param parameters the set's parameters, {@linkplain io.upm.spi.config.ParameterCatalog#normalize
 *     normalized}
 * @param hasCertificate whether the engine has a certificate in the volume {@code certificate}
 * @param user the user that logs in
 * @param database the database that the user named; empty for the engine's default
 */
public record ConnectionRequest(
    String host,
    Map<String, Integer> ports,
    String mode,
    Map<String, String> parameters,
    boolean hasCertificate,
    String user,
    String database) {
  public ConnectionRequest {
    Objects.requireNonNull(host, "host");
    ports = Map.copyOf(ports);
    Objects.requireNonNull(mode, "mode");
    parameters = Map.copyOf(parameters);
    Objects.requireNonNull(user, "user");
    Objects.requireNonNull(database, "database");
  }

  /** Returns the set's number for a port. */
  public int port(Port port) {
    return ports.getOrDefault(port.name(), port.number());
  }

  /** Returns host and port, such as {@code orders-readwrite.shop.svc:5432}. */
  public String address(Port port) {
    return host + ":" + port(port);
  }

  /** Whether a parameter is set to a word that means true, such as {@code on}. */
  public boolean isEnabled(String parameter) {
    return Set.of("on", "true", "yes", "1")
        .contains(parameters.getOrDefault(parameter, "").toLowerCase(Locale.ROOT));
  }

  /** Percent-encodes text for any part of a URI. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A");
  }
}
