package io.upm.spi.engine;

import java.util.List;
import java.util.Map;

/**
 * What makes a user the owner of a database, who can run an application's migrations and tests.
 *
 * @param databaseOptions options that are added to the database's
 * @param grants the user's privileges, by database
 * @param userOptions the user's options
 */
public record Ownership(
    Map<String, String> databaseOptions,
    Map<String, List<String>> grants,
    Map<String, String> userOptions) {
  public Ownership {
    databaseOptions = Map.copyOf(databaseOptions);
    grants = Map.copyOf(grants);
    userOptions = Map.copyOf(userOptions);
  }
}
