package io.upm.hub.api;

import java.util.List;
import java.util.stream.Stream;

/**
 * The authenticated user of a request.
 *
 * @param groups the groups, without the prefix that the gateway adds; always with {@link #EVERYONE}
 * @param via {@code session}, or {@code token:} and the token's name
 * @param address the client's IP address
 */
public record Caller(String name, List<String> groups, String via, String address) {
  /** The group of all users. The chart lets it read engines and storage classes. */
  public static final String EVERYONE = "users";

  /** The group that the chart binds to the role admin in the whole cluster. */
  public static final String ADMINISTRATORS = "administrators";

  public Caller {
    groups = Stream.concat(groups.stream(), Stream.of(EVERYONE)).distinct().sorted().toList();
  }
}
