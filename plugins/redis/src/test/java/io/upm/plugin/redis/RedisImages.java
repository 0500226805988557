package io.upm.plugin.redis;

import io.upm.spi.engine.EngineVersion;
import io.upm.testkit.engine.LocalImages;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The images to test with: those of {@code upm.redis.images} and of {@code upm.valkey.images}. */
public final class RedisImages {
  public static final LocalImages REDIS = new LocalImages("redis");
  public static final LocalImages VALKEY = new LocalImages("valkey");

  private RedisImages() {}

  public static List<String> all() {
    return ofBothEditions(LocalImages::all);
  }

  public static List<String> oldestUnlessLong() {
    return ofBothEditions(LocalImages::oldestUnlessLong);
  }

  public static List<String> newestUnlessLong() {
    return ofBothEditions(LocalImages::newestUnlessLong);
  }

  public static RedisEdition edition(String image) {
    return image.contains("valkey") ? RedisEdition.VALKEY : RedisEdition.REDIS;
  }

  /** Returns an image's version as the runtime gives it to the plugin. */
  public static EngineVersion version(String image) {
    return EngineVersion.parse(edition(image).qualify(LocalImages.version(image).toString()));
  }

  private static List<String> ofBothEditions(Function<LocalImages, List<String>> choice) {
    return Stream.of(REDIS, VALKEY).map(choice).flatMap(List::stream).distinct().toList();
  }
}
