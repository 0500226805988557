package io.upm.cli.support;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.ApiServerJsonFactory;
import io.upm.api.VersionSkewModule;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson inspect a field's class only when an object has that field. By default it inspects
 * all classes that can be reached, which for a Pod are more than a hundred.
 */
final class LazyModelModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  /**
   * Creates a serialization that starts quickly. It doesn't search the class path for all kinds, so
   * a document is read as a generic resource unless the caller names its class.
   */
  static KubernetesSerialization serialization() {
    var serialization =
        new KubernetesSerialization(
            new ObjectMapper(new ApiServerJsonFactory())
                .registerModules(new VersionSkewModule(), new LazyModelModule()),
            /* searchClassloaders= */ false);
    // A watch reports an error with this kind.
    serialization.registerKubernetesResource("v1", "Status", Status.class);
    return serialization;
  }

  @Override
  public void setupModule(SetupContext context) {
    context.appendAnnotationIntrospector(new LazyFields());
  }

  private static final class LazyFields extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Object findDeserializer(Annotated field) {
      return field instanceof AnnotatedMember ? deferred(typeOf(field)) : null;
    }

    @Override
    public @Nullable Object findContentDeserializer(Annotated field) {
      return field instanceof AnnotatedMember && typeOf(field).isCollectionLikeType()
          ? deferred(typeOf(field).getContentType())
          : null;
    }

    private static JavaType typeOf(Annotated field) {
      return field instanceof AnnotatedMethod setter && setter.getParameterCount() == 1
          ? setter.getParameterType(0)
          : field.getType();
    }

    private static @Nullable Deferred deferred(JavaType type) {
      return type.isRecordType()
              || (type.isConcrete() && type.isTypeOrSubTypeOf(KubernetesResource.class))
          ? new Deferred(type)
          : null;
    }
  }

  private static final class Deferred extends JsonDeserializer<Object> {
    private final JavaType type;
    private volatile @Nullable JsonDeserializer<Object> resolved;

    Deferred(JavaType type) {
      this.type = type;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      JsonDeserializer<Object> actual = resolved;
      if (actual == null) {
        actual = context.findRootValueDeserializer(type);
        resolved = actual;
      }
      return actual.deserialize(parser, context);
    }
  }
}
