package io.upm.testkit.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A path-style request for the bucket {@value S3Server#BUCKET}. It keeps its headers as they were
 * sent, because they are signed, and Java's HTTP client would replace some.
 */
final class ProxiedRequest {
  private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

  private final String head;
  private final URI target;
  private final byte[] body;

  ProxiedRequest(InputStream from) throws IOException {
    head = readHead(from);
    target = URI.create(head.split(" ", 3)[1]);
    var length = LENGTH.matcher(head);
    body = from.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
  }

  /** Reads the first line and the headers of a request or response, and drops the empty line. */
  static String readHead(InputStream from) throws IOException {
    var text = new StringBuilder();
    while (text.indexOf("\r\n\r\n", text.length() - 4) < 0) {
      int next = from.read();
      if (next < 0) {
        throw new EOFException();
      }
      text.append((char) next);
    }
    return text.substring(0, text.length() - 2).replaceAll("(?im)^connection:.*\r\n", "")
        + "Connection: close\r\n";
  }

  /** Uses HTTP/1.0, so that the response has no chunks. */
  void sendTo(OutputStream server) throws IOException {
    server.write((head.replaceFirst("HTTP/1\\.1", "HTTP/1.0") + "\r\n").getBytes(ISO_8859_1));
    server.write(body);
  }

  String method() {
    return head.substring(0, head.indexOf(' '));
  }

  /** Returns the object's key, which is empty for a request about the bucket. */
  String key() {
    return target.getPath().replaceFirst("^.*?/" + S3Server.BUCKET + "(/|$)", "");
  }

  Optional<String> parameter(String name) {
    return Stream.ofNullable(target.getRawQuery())
        .flatMap(query -> Stream.of(query.split("&", -1)))
        .filter(pair -> pair.equals(name) || pair.startsWith(name + "="))
        .map(pair -> URLDecoder.decode(pair.replaceFirst("[^=]*=?", ""), UTF_8))
        .findFirst();
  }

  private boolean has(String parameter) {
    return parameter(parameter).isPresent();
  }

  boolean isListing() {
    return method().equals("GET")
        && Stream.of("list-type", "versions", "uploads", "comp").anyMatch(this::has);
  }

  /** Whether an object appears with this request, unlike with one of its parts. */
  boolean createsObject() {
    return !key().isEmpty()
        && (has("uploadId") ? method().equals("POST") : method().equals("PUT") && !has("blockid"));
  }

  boolean deletesObject() {
    return method().equals("DELETE") && !has("uploadId");
  }
}
