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
 */
public record ImageOverrides(Map<String, Map<String, String>> images) {
  public static final ImageOverrides NONE = new ImageOverrides(Map.of());

  public ImageOverrides {
    images = Map.copyOf(images);
  }

  /**
   * Reads {@code {"<engine>": {"<version or series>": "<image>"}}}. A missing file overrides
   * nothing.
   *
   * @throws IllegalArgumentException if the file has another format
   */
  public static ImageOverrides read(Path file) {
    if (!Files.exists(file)) {
      return NONE;
    }
    try {
      return new ImageOverrides(
          new JsonMapper().readValue(Files.readString(file), new TypeReference<>() {}));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "%s does not contain valid image overrides: %s".formatted(file, e.getOriginalMessage()),
          e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the image overrides in " + file, e);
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
    return new ImageOverrides(all);
  }

  /** Returns the override for the exact version, or else for its release series. */
  public Optional<String> find(EngineDescriptor engine, EngineVersion version) {
    Map<String, String> ofEngine = images.getOrDefault(engine.engine(), Map.of());
    return Optional.ofNullable(ofEngine.get(version.toString()))
        .or(() -> engine.seriesOf(version).map(series -> ofEngine.get(series.name())))
        .map(image -> image.replace("{version}", version.toString()));
  }
}
