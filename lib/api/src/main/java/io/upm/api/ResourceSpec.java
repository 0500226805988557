package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.Map;

/** Resources of the engine's container. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ResourceSpec(
    @JsonPropertyDescription("Upper limits, such as cpu: \"2\" and memory: 4Gi.")
        @JsonDeserialize(contentUsing = AnyQuantity.class)
        Map<String, Quantity> limits,
    @JsonPropertyDescription("Resources that are reserved on the node.")
        @JsonDeserialize(contentUsing = AnyQuantity.class)
        Map<String, Quantity> requests) {
  public ResourceSpec {
    limits = Lists.copy(limits);
    requests = Lists.copy(requests);
  }

  /**
   * Reads a quantity from any JSON value. The schema has no type for it, because no CRD type allows
   * both strings and fractions such as 0.1. Reading never fails, because one unreadable object
   * would stop the informer. Validation rejects invalid quantities instead.
   */
  static final class AnyQuantity extends StdDeserializer<Quantity> {
    private static final long serialVersionUID = 1L;

    AnyQuantity() {
      super(Quantity.class);
    }

    @Override
    public Quantity deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      JsonNode value = context.readTree(parser);
      try {
        return new Quantity(
            value.isNumber() ? value.decimalValue().toPlainString() : value.asText());
      } catch (IllegalArgumentException e) {
        return new Quantity(value.toString(), "");
      }
    }

    @Override
    public Quantity getNullValue(DeserializationContext context) {
      return new Quantity("null", "");
    }
  }
}
