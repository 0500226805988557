package io.upm.runtime.kube;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.Backup;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes watch events directly to their target class. The client's default parses a tree
 * first, then a generic object for UPM's kinds, and only then the target. It also loads the classes
 * of all Kubernetes kinds to identify them.
 */
final class LeanSerialization extends KubernetesSerialization {
  /** The numerous kinds. The client converts any other kind from a generic object. */
  private static final List<Class<? extends HasMetadata>> WATCHED =
      List.of(
          UnitSet.class,
          Unit.class,
          Pod.class,
          ConfigMap.class,
          PersistentVolumeClaim.class,
          Service.class,
          EndpointSlice.class,
          Node.class,
          GrpcCall.class,
          Backup.class);

  private final ObjectMapper mapper;
  private final Map<Kind, Class<? extends KubernetesResource>> classes = new HashMap<>();

  private record Kind(@Nullable String apiVersion, @Nullable String name) {}

  LeanSerialization(ObjectMapper mapper) {
    super(mapper, true);
    this.mapper = mapper;
    for (Class<? extends HasMetadata> type : WATCHED) {
      classes.put(new Kind(HasMetadata.getApiVersion(type), HasMetadata.getKind(type)), type);
    }
    // A Status explains why a watch ends, and is not a watched object.
    classes.put(new Kind("v1", "Status"), Status.class);
  }

  @Override
  public <T> T unmarshal(String text, Class<T> type) {
    return type == WatchEvent.class ? type.cast(event(text)) : super.unmarshal(text, type);
  }

  private WatchEvent event(String text) {
    var event = new WatchEvent();
    try (JsonParser parser = mapper.createParser(text)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String field = parser.currentName();
        parser.nextToken();
        switch (field) {
          case "type" -> event.setType(parser.getText());
          case "object" -> event.setObject(parser.readValueAs(classOfObject(text)));
          default -> parser.skipChildren();
        }
      }
      return event;
    } catch (IOException e) {
      throw new UncheckedIOException("can't parse a watch event", e);
    }
  }

  /** Peeks at the event's object, whose first fields are its kind and API version. */
  private Class<? extends KubernetesResource> classOfObject(String text) throws IOException {
    String version = null;
    String kind = null;
    try (JsonParser parser = mapper.createParser(text)) {
      parser.nextToken();
      while (!"object".equals(parser.nextFieldName())) {
        parser.nextToken();
        parser.skipChildren();
      }
      parser.nextToken();
      while ((version == null || kind == null) && parser.nextToken() == JsonToken.FIELD_NAME) {
        String field = parser.currentName();
        parser.nextToken();
        switch (field) {
          case "apiVersion" -> version = parser.getText();
          case "kind" -> kind = parser.getText();
          default -> parser.skipChildren();
        }
      }
    }
    return classes.getOrDefault(new Kind(version, kind), GenericKubernetesResource.class);
  }
}
