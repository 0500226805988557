package io.upm.testkit.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A proxy that gives a test's S3 server or Azurite the rules of hosted object stores, and counts
 * requests. It starts without rules. They apply to the objects that were written through it.
 */
public final class StoreRuleProxy implements AutoCloseable {
  private static final Pattern LISTED =
      Pattern.compile("<Contents>.*?<Key>(.*?)</Key>.*?</Contents>");

  /** The kinds of requests in a price list. A POST counts as a PUT. */
  public enum RequestKind {
    LIST,
    PUT,
    GET,
    HEAD,
    DELETE
  }

  private final ServerSocket listener;
  private final int serverPort;
  private final Map<RequestKind, Long> counts = new ConcurrentHashMap<>();
  private final Map<String, Instant> written = new ConcurrentSkipListMap<>();
  private final Set<String> expired = ConcurrentHashMap.newKeySet();
  private final Set<String> directories = new ConcurrentSkipListSet<>();
  private volatile boolean isWriteOnce;
  private volatile boolean hasDirectories;
  private volatile int maxParts = Integer.MAX_VALUE;
  private volatile int expiryDays;

  /** Listens on a free port of the server's address, which must be one of this machine. */
  public StoreRuleProxy(String host, int serverPort) {
    this.serverPort = serverPort;
    try {
      listener = new ServerSocket(0, 256, InetAddress.getByName(host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().name("store-proxy").start(this::acceptAll);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Refuses to overwrite and delete objects, like a retention policy of Google Cloud Storage. */
  public void makeWriteOnce() {
    isWriteOnce = true;
  }

  /** Refuses higher part numbers. Scaleway allows 1,000. */
  public void limitParts(int max) {
    maxParts = max;
  }

  /**
   * Lists directories as blobs and deletes only empty ones, like Azure's hierarchical namespace.
   */
  public void keepDirectories() {
    hasDirectories = true;
  }

  /** Announces a lifecycle rule in each response about an object, as Amazon S3 does. */
  public void announceExpiry(int days) {
    expiryDays = days;
  }

  /** Applies a lifecycle rule: the objects that were last written before a time disappear. */
  public void expireWrittenBefore(Instant time) {
    written.forEach((key, at) -> {
      if (at.isBefore(time) && written.remove(key, at)) {
        expired.add(key);
      }
    });
  }

  /** Returns the keys of the existing objects and directories, in order. */
  public List<String> keys() {
    return Stream.concat(written.keySet().stream(), directories.stream()).sorted().toList();
  }

  /** Returns the number of requests of each kind since the previous call. */
  public Map<RequestKind, Long> takeCounts() {
    var taken = new EnumMap<RequestKind, Long>(RequestKind.class);
    for (RequestKind kind : RequestKind.values()) {
      taken.put(kind, Optional.ofNullable(counts.remove(kind)).orElse(0L));
    }
    return taken;
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      var request = new ProxiedRequest(new BufferedInputStream(client.getInputStream()));
      counts.merge(
          request.isListing()
              ? RequestKind.LIST
              : RequestKind.valueOf(request.method().replace("POST", "PUT")),
          1L,
          Long::sum);
      Optional<String> own = answerByRule(request);
      if (own.isPresent()) {
        client.getOutputStream().write(own.get().getBytes(UTF_8));
      } else {
        forward(request, client.getOutputStream());
      }
    } catch (IOException broken) {
      // The other side sees a closed connection, as it would without the proxy.
    }
  }

  private Optional<String> answerByRule(ProxiedRequest request) {
    String key = request.key();
    if (isWriteOnce
        && written.containsKey(key)
        && (request.createsObject() || request.deletesObject())) {
      return refusal(403, "RetentionPolicyNotMet", "The object is under the retention policy.");
    }
    if (request.parameter("partNumber").map(Integer::parseInt).orElse(0) > maxParts) {
      return refusal(400, "InvalidArgument", "The highest part number is " + maxParts);
    }
    if (expired.contains(key) && Set.of("GET", "HEAD").contains(request.method())) {
      return refusal(404, "NoSuchKey", "The object has expired.");
    }
    if (request.deletesObject() && directories.contains(key)) {
      if (keys().stream().anyMatch(other -> other.startsWith(key + "/"))) {
        return refusal(409, "DirectoryIsNotEmpty", "The directory has entries.");
      }
      directories.remove(key);
      return Optional.of("HTTP/1.1 202 Accepted\r\nConnection: close\r\n\r\n");
    }
    return Optional.empty();
  }

  private static Optional<String> refusal(int status, String code, String message) {
    return Optional.of(
        "HTTP/1.1 %d Refused\r\nConnection: close\r\nx-ms-error-code: %s\r\n\r\n<Error><Code>%s</Code><Message>%s</Message></Error>"
            .formatted(status, code, code, message));
  }

  private void forward(ProxiedRequest request, OutputStream client) throws IOException {
    try (var server = new Socket(listener.getInetAddress(), serverPort)) {
      request.sendTo(server.getOutputStream());
      var response = new BufferedInputStream(server.getInputStream());
      String head = ProxiedRequest.readHead(response);
      if (head.matches("(?s)\\S+ 2.*")) {
        recordChange(request);
      }
      if (request.isListing()) {
        String listing = applyRules(request, new String(response.readAllBytes(), UTF_8));
        client.write(
            (head.replaceAll("(?im)^content-length:.*\r\n", "") + "\r\n" + listing)
                .getBytes(UTF_8));
      } else {
        client.write((head + expiryHeader(request) + "\r\n").getBytes(ISO_8859_1));
        response.transferTo(client);
      }
    }
  }

  private void recordChange(ProxiedRequest request) {
    String key = request.key();
    if (request.deletesObject()) {
      written.remove(key);
    } else if (request.createsObject()) {
      written.put(key, Instant.now());
      expired.remove(key);
      for (int end = key.indexOf('/'); hasDirectories && end > 0; end = key.indexOf('/', end + 1)) {
        directories.add(key.substring(0, end));
      }
    }
  }

  /** Amazon S3 rounds the time up to midnight. */
  private String expiryHeader(ProxiedRequest request) {
    Instant expiry =
        written
            .getOrDefault(request.key(), Instant.now())
            .truncatedTo(ChronoUnit.DAYS)
            .plus(expiryDays + 1L, ChronoUnit.DAYS);
    return expiryDays == 0 || request.key().isEmpty()
        ? ""
        : "x-amz-expiration: expiry-date=\"%s\", rule-id=\"expire\"\r\n"
            .formatted(DateTimeFormatter.RFC_1123_DATE_TIME.format(expiry.atZone(ZoneOffset.UTC)));
  }

  private String applyRules(ProxiedRequest request, String listing) {
    boolean isFirstFlatPage =
        request.parameter("marker").or(() -> request.parameter("delimiter")).isEmpty();
    String metadata =
        request.parameter("include").orElse("").contains("metadata")
            ? "<Metadata><hdi_isfolder>true</hdi_isfolder></Metadata>"
            : "";
    String blobs =
        directories.stream()
            .filter(
                name -> isFirstFlatPage && name.startsWith(request.parameter("prefix").orElse("")))
            .map(name -> "<Blob><Name>%s</Name><Properties/>%s</Blob>".formatted(name, metadata))
            .collect(Collectors.joining());
    return LISTED
        .matcher(
            listing.replace("<Blobs/>", "<Blobs></Blobs>").replace("<Blobs>", "<Blobs>" + blobs))
        .replaceAll(entry ->
            expired.contains(entry.group(1)) ? "" : Matcher.quoteReplacement(entry.group()));
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
