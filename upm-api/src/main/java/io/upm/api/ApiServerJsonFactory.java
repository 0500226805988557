package io.upm.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * Creates parsers that accept all JSON that an API server can store. With Jackson's own limits, one
 * object would fail the list or watch of all namespaces.
 *
 * <p>Lifting those limits alone would overflow the stack. So an object or array far below {@link
 * ObjectLimits#MAX_DEPTH} reads as empty. What remains of its document still exceeds that limit, so
 * a shortened object never passes for a complete one.
 */
public final class ApiServerJsonFactory extends JsonFactory {
  private static final long serialVersionUID = 1L;

  /** Leaves a margin for the list, event or review around an object. */
  private static final int READ_DEPTH = ObjectLimits.MAX_DEPTH + 20;

  /** The API server accepts 10,000 levels. */
  private static final int MAX_SKIPPED_DEPTH = 20_000;

  public ApiServerJsonFactory() {
    super(
        new JsonFactoryBuilder()
            .disable(Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_SKIPPED_DEPTH)
                    .maxNameLength(StreamReadConstraints.DEFAULT_MAX_STRING_LEN)
                    .build()));
  }

  @Override
  public JsonFactory copy() {
    return new ApiServerJsonFactory();
  }

  @Override
  protected JsonParser _createParser(InputStream in, IOContext context) throws IOException {
    return new DepthLimitedParser(super._createParser(in, context));
  }

  @Override
  protected JsonParser _createParser(Reader in, IOContext context) throws IOException {
    return new DepthLimitedParser(super._createParser(in, context));
  }

  @Override
  protected JsonParser _createParser(byte[] data, int offset, int length, IOContext context)
      throws IOException {
    return new DepthLimitedParser(super._createParser(data, offset, length, context));
  }

  @Override
  protected JsonParser _createParser(
      char[] data, int offset, int length, IOContext context, boolean recyclable)
      throws IOException {
    return new DepthLimitedParser(super._createParser(data, offset, length, context, recyclable));
  }

  private static final class DepthLimitedParser extends JsonParserDelegate {
    DepthLimitedParser(JsonParser parser) {
      super(parser);
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
      JsonToken current = delegate.currentToken();
      return current != null
              && current.isStructStart()
              && delegate.getParsingContext().getNestingDepth() > READ_DEPTH
          ? delegate.skipChildren().currentToken()
          : delegate.nextToken();
    }

    @Override
    public @Nullable JsonToken nextValue() throws IOException {
      JsonToken token = nextToken();
      return token == JsonToken.FIELD_NAME ? nextToken() : token;
    }
  }
}
