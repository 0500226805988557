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
 * a shortened object never passes for a complete one. The same holds for the values of UPM's own
 * kinds beyond {@link ObjectLimits#MAX_VALUES}, which would exhaust the heap.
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
            // The factory would keep thousands of keys of any length, also those of refused
            // objects.
            .disable(Feature.CANONICALIZE_FIELD_NAMES)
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
    return new LimitedParser(super._createParser(in, context));
  }

  @Override
  protected JsonParser _createParser(Reader in, IOContext context) throws IOException {
    return new LimitedParser(super._createParser(in, context));
  }

  @Override
  protected JsonParser _createParser(byte[] data, int offset, int length, IOContext context)
      throws IOException {
    return new LimitedParser(super._createParser(data, offset, length, context));
  }

  @Override
  protected JsonParser _createParser(
      char[] data, int offset, int length, IOContext context, boolean recyclable)
      throws IOException {
    return new LimitedParser(super._createParser(data, offset, length, context, recyclable));
  }

  private static final class LimitedParser extends JsonParserDelegate {
    /** An object is the root, or is inside a watch event, a list or an admission review. */
    private static final int MAX_OBJECT_DEPTH = 3;

    /** Whether the open object at each depth is of one of UPM's kinds. Its first key says so. */
    private final boolean[] isOwnKind = new boolean[MAX_OBJECT_DEPTH + 1];

    /** The depth of the spec or status that is being read; 0 outside of one. */
    private int partDepth;

    private int values;

    LimitedParser(JsonParser parser) {
      super(parser);
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
      JsonToken current = delegate.currentToken();
      JsonToken next;
      if (current != null && current.isStructStart() && depth() > READ_DEPTH) {
        next = delegate.skipChildren().currentToken();
      } else if (current != JsonToken.FIELD_NAME && hasTooManyValues()) {
        next = skipToEndOfContainer();
      } else {
        next = delegate.nextToken();
      }
      if (next != null && next != JsonToken.FIELD_NAME && !next.isStructEnd()) {
        countValue(next);
      }
      return next;
    }

    /** The remaining fields of the spec itself are still read, because they name its set. */
    private boolean hasTooManyValues() {
      partDepth = depth() < partDepth ? 0 : partDepth;
      return partDepth > 0 && values > (depth() > partDepth ? 1 : 2) * ObjectLimits.MAX_VALUES;
    }

    private @Nullable JsonToken skipToEndOfContainer() throws IOException {
      JsonToken token = delegate.nextToken();
      while (token != null && !token.isStructEnd()) {
        delegate.skipChildren();
        token = delegate.nextToken();
      }
      return token;
    }

    private void countValue(JsonToken token) throws IOException {
      int depth = depth();
      if (partDepth > 0) {
        values++;
      } else if (token == JsonToken.START_OBJECT && depth <= MAX_OBJECT_DEPTH + 1) {
        String name = delegate.currentName();
        if (isOwnKind[depth - 1] && ("spec".equals(name) || "status".equals(name))) {
          partDepth = depth;
          values = 1;
        } else if (depth <= MAX_OBJECT_DEPTH) {
          isOwnKind[depth] = false;
        }
      } else if (token == JsonToken.VALUE_STRING
          && depth <= MAX_OBJECT_DEPTH
          && "apiVersion".equals(delegate.currentName())) {
        isOwnKind[depth] = delegate.getText().contains(Names.GROUP + "/");
      }
    }

    private int depth() {
      return delegate.getParsingContext().getNestingDepth();
    }

    @Override
    public @Nullable JsonToken nextValue() throws IOException {
      JsonToken token = nextToken();
      return token == JsonToken.FIELD_NAME ? nextToken() : token;
    }
  }
}
