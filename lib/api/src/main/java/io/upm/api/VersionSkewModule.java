package io.upm.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;

/**
 * A Jackson module that reads a {@link UpmResource} of any version of UPM, and writes it back with
 * the fields and values that this version doesn't know. So no object fails a list or stops a watch.
 *
 * <p>Use it only for what the API server returns. It would hide a typo in a user's manifest.
 */
public final class VersionSkewModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  public VersionSkewModule() {
    super("version-skew");
    setDeserializerModifier(new Deserializers());
    setSerializerModifier(new Serializers());
  }

  /** Creates the serialization for a Kubernetes client. */
  public static KubernetesSerialization serialization() {
    return new KubernetesSerialization(
        new ObjectMapper(new ApiServerJsonFactory()).registerModule(new VersionSkewModule()),
        /* searchClassloaders= */ true);
  }

  private static final class Deserializers extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> strict) {
      return bean.getType().isTypeOrSubTypeOf(UpmResource.class) ? new Tolerant(strict) : strict;
    }
  }

  private static final class Serializers extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> plain) {
      return bean.getType().isTypeOrSubTypeOf(UpmResource.class)
          ? new Preserving((BeanSerializerBase) plain)
          : plain;
    }
  }

  private static final class Tolerant extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    Tolerant(JsonDeserializer<?> strict) {
      super(strict);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> strict) {
      return new Tolerant(strict);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      TokenBuffer tokens = context.bufferAsCopyOfValue(parser);
      UpmResource<?, ?> object = read(tokens, parser, context);
      // A database keeps running at any size, and the runtime itself writes an Engine.
      if (!(object instanceof UnitSet
          || object instanceof Unit
          || object instanceof EngineResource)) {
        SizeLimits.checkStoredSpec(tokens.asParser()).ifPresent(object::markExcess);
      }
      // With its parent context, the field's path would start at the list around the object.
      ObjectLimits.firstExcess(tokens.overrideParentContext(null).asParser())
          .ifPresent(object::markExcess);
      return object;
    }

    /** Nearly all objects are fully known, so trees are only built after a failure. */
    private UpmResource<?, ?> read(
        TokenBuffer tokens, JsonParser parser, DeserializationContext context) throws IOException {
      try {
        return readStrictly(tokens.asParser(), context);
      } catch (JsonMappingException e) {
        PartialRead<UpmResource<?, ?>> read =
            PartialRead.of(
                context.readTree(tokens.asParser()),
                tree -> readStrictly(tree.traverse(parser.getCodec()), context));
        read.value().preserveRestOf(read);
        return read.value();
      }
    }

    private UpmResource<?, ?> readStrictly(JsonParser parser, DeserializationContext context)
        throws IOException {
      parser.nextToken();
      return (UpmResource<?, ?>) super.deserialize(parser, context);
    }
  }

  private static final class Preserving extends JsonSerializer<UpmResource<?, ?>>
      implements ResolvableSerializer {
    private final BeanSerializerBase plain;

    Preserving(BeanSerializerBase plain) {
      this.plain = plain;
    }

    @Override
    public void resolve(SerializerProvider provider) throws JsonMappingException {
      plain.resolve(provider);
    }

    @Override
    public void serialize(UpmResource<?, ?> object, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      if (object.fullyKnown()) {
        plain.serialize(object, out, provider);
        return;
      }
      TokenBuffer tokens = provider.bufferForValueConversion(out.getCodec());
      plain.serialize(object, tokens, provider);
      JsonNode tree = tokens.asParser().readValueAsTree();
      object.unknownSpec().addTo(tree.path("spec"));
      object.unknownStatus().addTo(tree.path("status"));
      object.unreadable().forEach(value -> value.addTo(tree));
      provider.defaultSerializeValue(tree, out);
    }
  }
}
