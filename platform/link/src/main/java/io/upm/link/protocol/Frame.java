package io.upm.link.protocol;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.upm.link.FeedItem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;

/** One binary WebSocket message: a byte for its type, four for its stream, and the payload. */
public final class Frame {
  public static final int MAX_BYTES = 64 << 10;

  private static final int HEADER_BYTES = 5;
  static final int MAX_PAYLOAD_BYTES = MAX_BYTES - HEADER_BYTES;

  /** The stream of the frames that concern the whole connection. */
  private static final int NO_STREAM = 0;

  /** The codes are released, and never change. */
  public enum Type {
    /** A type of a later version. */
    UNKNOWN(0),
    CHALLENGE(1),
    HELLO(2),
    WELCOME(3),
    REFUSAL(4),
    HEARTBEAT(5),
    /** A part of a request, other than the last. */
    REQUEST_PART(16),
    /** The last part of a request. The link does nothing before it has arrived. */
    REQUEST_END(17),
    RESPONSE_HEAD(18),
    RESPONSE_PART(19),
    RESPONSE_END(20),
    RESPONSE_FAILURE(21),
    /** The hub has read a part of a response, so the link may send as many bytes more. */
    CREDIT(22),
    CANCEL(23);

    private final byte code;

    Type(int code) {
      this.code = (byte) code;
    }
  }

  private final Type type;
  private final int stream;
  private final byte[] payload;

  Frame(Type type, int stream, byte[] payload) {
    this.type = type;
    this.stream = stream;
    this.payload = payload;
  }

  /** Returns a frame for the whole connection, with one of {@link LinkMessages}. */
  public static Frame of(Type type, Record message) {
    return of(type, NO_STREAM, message);
  }

  static Frame of(Type type, int stream, Record message) {
    try {
      return new Frame(type, stream, FeedItem.JSON.writeValueAsBytes(message));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Frame empty(Type type, int stream) {
    return new Frame(type, stream, new byte[0]);
  }

  public static Frame decode(byte[] bytes) throws ProtocolException {
    if (bytes.length < HEADER_BYTES || bytes.length > MAX_BYTES) {
      throw new ProtocolException("a message of %d bytes is not a frame".formatted(bytes.length));
    }
    return new Frame(
        Stream.of(Type.values()).filter(one -> one.code == bytes[0]).findAny().orElse(Type.UNKNOWN),
        ByteBuffer.wrap(bytes).getInt(1),
        Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
  }

  public byte[] encode() {
    return ByteBuffer.allocate(HEADER_BYTES + payload.length)
        .put(type.code)
        .putInt(stream)
        .put(payload)
        .array();
  }

  public Type type() {
    return type;
  }

  int stream() {
    return stream;
  }

  byte[] payload() {
    return payload;
  }

  public <T extends Record> T read(Class<T> messageType) throws ProtocolException {
    T message;
    try {
      message = FeedItem.JSON.readValue(payload, messageType);
    } catch (IOException e) {
      // The parser's message may quote a token.
      message = null;
    }
    if (message == null) {
      throw new ProtocolException("a frame of the type %s is malformed".formatted(type));
    }
    return message;
  }
}
