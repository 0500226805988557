package io.upm.plugin.redis;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.util.Locale;

/**
 * The servers that this plugin runs. Valkey is a fork of Redis 7.2 whose version numbers overlap
 * those of Redis, so its versions end in {@code +valkey}.
 */
public enum RedisEdition {
  REDIS("Redis", ""),
  VALKEY("Valkey", "+valkey");

  /** The last Redis series whose data and settings Valkey knows. */
  public static final EngineVersion FORK_POINT = EngineVersion.parse("7.2");

  private final String displayName;
  private final String suffix;

  RedisEdition(String displayName, String suffix) {
    this.displayName = displayName;
    this.suffix = suffix;
  }

  public static RedisEdition of(EngineVersion version) {
    return version.qualifier().equals(VALKEY.id()) ? VALKEY : REDIS;
  }

  /** Returns the name of a program in an instance's image, such as {@code valkey-cli} for "cli". */
  public static String program(Instance instance, String name) {
    return of(instance.version()).id() + "-" + name;
  }

  /** Returns a version for a message, such as "Valkey 9.1.0". */
  public static String describe(EngineVersion version) {
    return of(version).displayName + " " + unqualified(version.toString());
  }

  /** Returns a version as it is written in {@code spec.version}. */
  public static String unqualified(String version) {
    return version.replace(VALKEY.suffix, "");
  }

  /** Marks a version as one of this edition. */
  public String qualify(String version) {
    return version + suffix;
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String displayName() {
    return displayName;
  }
}
