package io.upm.host.document;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Converts instance documents to and from JSON, and to the SPI's {@link Instance}. */
public final class InstanceDocuments {
  /** Directory on the data volume that belongs to the agent. */
  public static final String STATE_DIRECTORY = ".upm";

  /** Directory on the data volume with the rendered configuration. */
  public static final String CONFIG_DIRECTORY = "conf";

  /** Loaded only by writers, so that agents, which only read, do not load data binding. */
  private static final class Writer {
    static final JsonMapper MAPPER =
        JsonMapper.builder()
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();
  }

  private InstanceDocuments() {}

  /** Serializes a document. Equal documents give identical text. */
  public static String write(InstanceDocument document) {
    try {
      return Writer.MAPPER.writeValueAsString(document);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("serializing an instance document cannot fail", e);
    }
  }

  /**
   * Parses a document.
   *
   * @throws IllegalArgumentException if the text is not an instance document
   */
  public static InstanceDocument read(String text) {
    return DocumentReader.read(text);
  }

  /**
   * Converts a document to the instance that a plugin sees.
   *
   * @param dataVolume name of the engine's data volume
   * @param run directory for sockets and pid files
   */
  public static Instance toInstance(InstanceDocument document, String dataVolume, Path run) {
    Map<String, Path> volumes =
        document.mounts().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, entry -> Path.of(entry.getValue())));
    Path data = volumes.get(dataVolume);
    if (data == null) {
      throw new IllegalArgumentException(
          "the instance has no volume named \"%s\"".formatted(dataVolume));
    }
    var identity = document.identity();
    var settings = new TreeMap<>(document.settings());
    settings.remove(InstanceDocument.CHECKS_UPGRADE_FROM);
    settings.remove(InstanceDocument.VOLUME_ORIGIN);
    return new Instance(
        new Instance.Identity(
            identity.namespace(),
            identity.set(),
            identity.unit(),
            identity.ordinal(),
            identity.host()),
        EngineVersion.parse(document.version()),
        document.mode(),
        new Limits(document.limits().memoryBytes(), document.limits().cpuMillis()),
        new Layout(data, data.resolve(CONFIG_DIRECTORY), run, volumes),
        settings,
        document.ports(),
        document.peers().stream()
            .map(peer -> new Peer(peer.unit(), peer.ordinal(), peer.host()))
            .toList());
  }
}
