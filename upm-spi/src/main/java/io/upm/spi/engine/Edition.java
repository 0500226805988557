package io.upm.spi.engine;

import java.util.Objects;

/**
 * An edition of an engine that has its own versions and images, such as a fork.
 *
 * @param name the value of {@code spec.edition}
 * @param displayName the product's name
 * @param defaultVersion the version of a new UnitSet of this edition that names none, without a
 *     {@linkplain EngineVersion#qualifier() qualifier}
 */
public record Edition(String name, String displayName, String defaultVersion) {
  public Edition {
    if (!name.matches("[a-z][a-z0-9-]{0,30}")) {
      throw new IllegalArgumentException("invalid edition name " + name);
    }
    Objects.requireNonNull(displayName, "displayName");
    Objects.requireNonNull(defaultVersion, "defaultVersion");
  }
}
