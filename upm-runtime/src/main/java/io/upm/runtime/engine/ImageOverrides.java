package io.upm.runtime.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Images that an installation uses instead of the plugins' defaults, such as those of a mirror.
 *
 * @param images image by engine, then by version or release series; in an image for a series,
 *     {@code {version}} is replaced with the version
 * @param defaultVersions the versions, and so the images, of new UnitSets that name none
 */
public record ImageOverrides(
    Map<String, Map<String, String>> images, DefaultVersions defaultVersions) {
  public static final ImageOverrides NONE = new ImageOverrides(Map.of(), DefaultVersions.NONE);

  public ImageOverrides {
    images = Map.copyOf(images);
  }

  /**
   * Reads {@code {"<engine>": {"<version or series>": "<image>"}}}, and the default versions in the
   * same directory. A missing file overrides nothing.
   *
   * @throws IllegalArgumentException if the file has another format
   */
  public static ImageOverrides read(Path file) {
    return new ImageOverrides(
        readMap(file, "image overrides", new TypeReference<Map<String, Map<String, String>>>() {}),
        new DefaultVersions(
            readMap(
                file.resolveSibling(DefaultVersions.FILE),
                "default versions",
                new TypeReference<Map<String, String>>() {})));
  }

  private static <T> Map<String, T> readMap(
      Path file, String content, TypeReference<Map<String, T>> type) {
    if (!Files.exists(file)) {
      return Map.of();
    }
    try {
      return new JsonMapper().readValue(Files.readString(file), type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "%s does not contain valid %s: %s".formatted(file, content, e.getOriginalMessage()), e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the %s in %s".formatted(content, file), e);
    }
  }

  /** Returns a copy with additional overrides for one engine, which take precedence. */
  public ImageOverrides with(String engine, Map<String, String> overrides) {
    if (overrides.isEmpty()) {
      return this;
    }
    var ofEngine = new HashMap<>(images.getOrDefault(engine, Map.of()));
    ofEngine.putAll(overrides);
    var all = new HashMap<>(images);
    all.put(engine, Map.copyOf(ofEngine));
    return new ImageOverrides(all, defaultVersions);
  }

  /** Returns the override for the exact version, or else for its release series. */
  public Optional<String> find(EngineDescriptor engine, EngineVersion version) {
    Map<String, String> ofEngine = images.getOrDefault(engine.engine(), Map.of());
    return Optional.ofNullable(ofEngine.get(version.toString()))
        .or(() -> engine.seriesOf(version).map(series -> ofEngine.get(series.name())))
        .map(image -> image.replace("{version}", engine.tagOf(version)));
  }
}
