package io.upm.spi.engine;

import java.util.Objects;

/**
 * A release series that a plugin supports: every version from {@code since} up to, but not
 * including, {@code until}.
 *
 * @param name what users call it, such as {@code 8.0}
 * @param since the first supported version. With a {@linkplain EngineVersion#qualifier()
 *     qualifier}, such as {@code 8.0+fork}, the series has only the versions of that edition, and
 *     may overlap the series of other editions
 * @param until the first version after the series
 * @param image the image, with {@code {version}} as the placeholder for the version, such as {@code
 *     mysql:{version}}
 */
public record EngineSeries(String name, EngineVersion since, EngineVersion until, String image) {
  public EngineSeries {
    Objects.requireNonNull(name, "name");
    if (since.compareTo(until) >= 0) {
      throw new IllegalArgumentException("series " + name + ": since is not before until");
    }
    if (!image.contains("{version}")) {
      throw new IllegalArgumentException("series " + name + ": image lacks {version}");
    }
  }

  public static EngineSeries of(String name, String since, String until, String image) {
    return new EngineSeries(name, EngineVersion.parse(since), EngineVersion.parse(until), image);
  }

  public boolean serves(EngineVersion version) {
    return version.compareTo(since) >= 0
        && version.compareTo(until) < 0
        && (since.qualifier().isEmpty() || since.qualifier().equals(version.qualifier()));
  }

  public String imageOf(EngineVersion version) {
    return image.replace("{version}", tagOf(version));
  }

  /** Returns a version of this series as its vendor writes it, without the edition's qualifier. */
  public String tagOf(EngineVersion version) {
    return (since.qualifier().isEmpty() ? version : version.unqualified()).toString();
  }
}
