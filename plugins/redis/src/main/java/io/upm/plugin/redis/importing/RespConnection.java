package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.client.RedisInfo;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A RESP2 connection whose memory use doesn't depend on what the peer sends. A value may have 512
 * MiB, and the agent's heap is far smaller, so a client library can't be used. Strings have one
 * character for each byte.
 */
final class RespConnection implements AutoCloseable {
  private static final int BUFFER_BYTES = 32 << 10;
  private static final int MAX_LINE_BYTES = 4096;
  private static final int MAX_TEXT_BYTES = 256 << 10;
  private static final int MAX_DEPTH = 8;

  /** The heap that one reply may take, and the estimated overhead of each of its elements. */
  private static final int MAX_REPLY_BYTES = 8 << 20;

  private static final int ELEMENT_BYTES = 48;

  /** Stands for a string that is too long to keep. */
  record LongString(long length, String sha256) {}

  /** A null reply. */
  enum Nil {
    NIL
  }

  /** An error reply, without the arguments that it may repeat. */
  record ErrorReply(String text) {
    boolean isOutOfMemory() {
      return text.startsWith("OOM ");
    }
  }

  /** The server has answered a command with an error. */
  static final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    Refusal(String message) {
      super(message);
    }
  }

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int limit;
  private long received;
  private long replyBytes;

  RespConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = socket.getInputStream();
    this.out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
  }

  /** Sets the timeout of reads; zero for none. */
  void setTimeout(Duration timeout) throws IOException {
    socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
  }

  OutputStream output() {
    return out;
  }

  /** Returns a text's UTF-8 bytes in the form of this class's strings. */
  static String utf8(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static void writeString(OutputStream out, String text) throws IOException {
    write(out, "$" + text.length() + "\r\n" + text + "\r\n");
  }

  static void writeCommand(OutputStream out, List<String> words) throws IOException {
    write(out, "*" + words.size() + "\r\n");
    for (String word : words) {
      writeString(out, word);
    }
  }

  void send(String... words) throws IOException {
    writeCommand(out, List.of(words));
    out.flush();
  }

  /**
   * Runs a command.
   *
   * @throws Refusal if the reply is an error
   */
  Object call(String... words) throws IOException {
    send(words);
    Object reply = read(MAX_TEXT_BYTES);
    if (reply instanceof ErrorReply(String text)) {
      throw new Refusal("%s was refused (%s)".formatted(words[0], text));
    }
    return reply;
  }

  /** Runs a command, and returns whether the server has accepted it. */
  boolean accepts(String... words) throws IOException {
    send(words);
    return !(read(MAX_TEXT_BYTES) instanceof ErrorReply);
  }

  RedisInfo info(String... sections) throws IOException {
    var words = new ArrayList<>(List.of("INFO"));
    words.addAll(List.of(sections));
    return RedisInfo.parse(call(words.toArray(String[]::new)).toString());
  }

  /** Returns the elements of an array reply; none for any other reply. */
  static List<?> elements(Object reply) {
    return reply instanceof List<?> list ? list : List.of();
  }

  /**
   * Reads a reply: a String, a {@link LongString}, {@link Nil}, an {@link ErrorReply}, or a list of
   * those. An integer is a String too.
   */
  Object read(int maxStringBytes) throws IOException {
    replyBytes = 0;
    return read(maxStringBytes, 0);
  }

  private Object read(int maxStringBytes, int depth) throws IOException {
    String line = readLine();
    replyBytes += ELEMENT_BYTES + line.length();
    if (replyBytes > MAX_REPLY_BYTES || depth > MAX_DEPTH) {
      throw new ProtocolException("a reply is too large");
    }
    if (line.equals("$-1") || line.equals("*-1")) {
      return Nil.NIL;
    }
    return switch (line.charAt(0)) {
      case '+', ':' -> line.substring(1);
      case '-' -> new ErrorReply(printable(line.substring(1).replaceFirst(",? with args .*", "")));
      case '$' -> readString(length(line, '$'), maxStringBytes);
      default -> {
        var elements = new ArrayList<>();
        for (long left = length(line, '*'); left > 0; left--) {
          elements.add(read(maxStringBytes, depth + 1));
        }
        yield elements;
      }
    };
  }

  private Object readString(long length, int maxBytes) throws IOException {
    if (length > maxBytes) {
      MessageDigest digest = sha256();
      copyString(length, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      return new LongString(length, HexFormat.of().formatHex(digest.digest()));
    }
    replyBytes += length;
    var text = new ByteArrayOutputStream((int) length);
    copyString(length, text);
    return text.toString(StandardCharsets.ISO_8859_1);
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256.", e);
    }
  }

  /** Returns the start of a peer's text in a form that is safe for a message. */
  static String printable(String text) {
    return text.substring(0, Math.min(text.length(), 160)).replaceAll("[^ -~]", "?");
  }

  /** Copies the content of a string whose length has been read, and skips its line end. */
  void copyString(long length, OutputStream target) throws IOException {
    for (long left = length; left > 0; ) {
      awaitInput();
      int count = (int) Math.min(left, limit - position);
      target.write(buffer, position, count);
      position += count;
      left -= count;
    }
    if (readByte() != '\r' || readByte() != '\n') {
      throw notRedis();
    }
  }

  /** Reads the length of an array ({@code *}) or of a string ({@code $}). */
  long readLength(char type) throws IOException {
    return length(readLine(), type);
  }

  static long length(String line, char type) throws ProtocolException {
    try {
      long length = Long.parseLong(line, 1, line.length(), 10);
      if (line.charAt(0) != type || length < 0) {
        throw notRedis();
      }
      return length;
    } catch (NumberFormatException e) {
      throw notRedis();
    }
  }

  /** Reads the next line that isn't empty. Servers send empty ones to keep a connection alive. */
  String readLine() throws IOException {
    var line = new StringBuilder();
    while (line.length() < MAX_LINE_BYTES) {
      int next = readByte();
      if (next == '\n' && !line.isEmpty()) {
        return line.toString();
      }
      if (next != '\r' && next != '\n') {
        line.append((char) next);
      }
    }
    throw notRedis();
  }

  private static ProtocolException notRedis() {
    return new ProtocolException("the answer is not in the Redis protocol");
  }

  private int readByte() throws IOException {
    awaitInput();
    return buffer[position++] & 0xFF;
  }

  /** Reads at least one byte, and returns how many. */
  int readBytes(byte[] target, int offset, int maxCount) throws IOException {
    awaitInput();
    int count = Math.min(maxCount, limit - position);
    System.arraycopy(buffer, position, target, offset, count);
    position += count;
    return count;
  }

  /** Blocks until a byte can be read. */
  void awaitInput() throws IOException {
    if (!hasInput()) {
      int count = in.read(buffer);
      if (count < 0) {
        throw new EOFException("the connection was closed");
      }
      position = 0;
      limit = count;
      received += count;
    }
  }

  boolean hasInput() {
    return position < limit;
  }

  /** Returns how many bytes have been read. */
  long consumed() {
    return received - (limit - position);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is gone either way.
    }
  }
}
