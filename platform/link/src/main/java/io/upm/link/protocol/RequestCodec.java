package io.upm.link.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.link.GatewayRequest;
import java.io.IOException;
import java.util.Optional;

/**
 * Writes and reads requests. Reading is strict, so that a link never runs a request without a part
 * that it doesn't understand. Null fields are omitted, so a new field affects only the requests
 * that use it.
 */
final class RequestCodec {
  private static final JsonMapper STRICT =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
          .build();

  private RequestCodec() {}

  static byte[] encode(GatewayRequest request) throws IOException {
    return STRICT.writeValueAsBytes(request);
  }

  /** Returns nothing for a request that this version doesn't fully understand. */
  static Optional<GatewayRequest> decode(byte[] bytes) {
    try {
      return Optional.ofNullable(STRICT.readValue(bytes, GatewayRequest.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
