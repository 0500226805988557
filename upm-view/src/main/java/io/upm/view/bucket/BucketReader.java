package io.upm.view.bucket;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.BackupStoreSpec;
import io.upm.api.http.CaBundle;
import io.upm.api.http.HttpProxy;
import io.upm.view.ViewException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.BufferOverflowException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Lists and deletes folders, and reads small objects in a BackupStore's bucket. A client does that
 * by itself, because after a disaster no database is left whose agent could. All failures are
 * thrown as {@link ViewException}.
 */
public final class BucketReader implements AutoCloseable {
  /** The error code for a request that is signed for another region. */
  static final String WRONG_REGION = "AuthorizationHeaderMalformed";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private static final int ATTEMPTS = 3;
  private static final int OK = 200;
  private static final int ACCEPTED = 202;
  private static final int NO_CONTENT = 204;
  private static final int PARTIAL_CONTENT = 206;
  private static final int NOT_FOUND = 404;
  private static final int FIRST_SERVER_ERROR = 500;

  private final BackupStoreSpec store;
  private final String endpoint;
  private final RequestSigner signer;
  private final AzureSigner azureSigner;
  private final String accessToken;
  private final Optional<HttpProxy> proxy;
  private final HttpClient http;
  private final BucketLimits limits;
  private final ManifestVerifier verifier;
  private volatile String region;

  /**
   * Creates a reader.
   *
   * @param endpoint the URL of the object store; empty for Amazon S3
   * @param secret the keys of the store's Secret
   */
  public BucketReader(BackupStoreSpec store, String endpoint, Map<String, String> secret) {
    this(store, endpoint, secret, System.getenv(), BucketLimits.DEFAULT);
  }

  /** Creates a reader with limits, and with the proxy settings of this environment. */
  public BucketReader(
      BackupStoreSpec store,
      String endpoint,
      Map<String, String> secret,
      Map<String, String> environment,
      BucketLimits limits) {
    this.limits = limits;
    this.verifier = ManifestVerifier.of(store, secret, this::readStart);
    this.store = store;
    this.endpoint = endpoint.strip().replaceFirst("/+$", "");
    this.region = store.actionParameters().getOrDefault("region", "us-east-1");
    this.signer =
        new RequestSigner(
            credential(secret, "accessKey"),
            credential(secret, "secretKey"),
            credential(secret, "sessionToken"));
    this.proxy =
        StoreProxy.find(
            store, endpoint, uri(bucketUrl(this.endpoint, store.bucket(), region)), environment);
    var client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    this.azureSigner =
        new AzureSigner(credential(secret, "accessKey"), credential(secret, "secretKey"));
    this.accessToken = credential(secret, "accessToken");
    proxy.map(HttpProxy::selector).ifPresent(client::proxy);
    String ca = secret.getOrDefault("ca.crt", "");
    this.http = (ca.isBlank() ? client : client.sslContext(trusting(ca))).build();
  }

  /** The HTTP client would quote an invalid header in its error. */
  private static String credential(Map<String, String> secret, String key) {
    String value = secret.getOrDefault(key, "").strip();
    if (!key.equals("secretKey") && !value.matches("[ -~]*")) {
      throw failure(
          "the %s of the store's Secret has a line break or a character that isn't ASCII"
              .formatted(key));
    }
    return value;
  }

  /** Returns the URL of a folder, given its keys' prefix. */
  public String location(String prefix) {
    return "s3://" + store.bucket() + "/" + prefix;
  }

  /** The inverse of {@link #location}. */
  String prefixOf(String url) {
    return url.substring(location("").length());
  }

  BackupStoreSpec store() {
    return store;
  }

  /** Returns the names of the folders directly below a prefix. */
  public List<String> folders(String prefix) {
    return history().map(past -> past.folders(prefix)).orElseGet(() -> presentFolders(prefix));
  }

  private Optional<BucketHistory> history() {
    return Optional.ofNullable(store.asOf())
        .map(time ->
            new BucketHistory(
                BucketHistory.parseTime("the BackupStore's asOf", time),
                limits,
                (prefix, query) -> page(prefix, query, "ListVersionsResult")));
  }

  private List<String> presentFolders(String prefix) {
    return (store.usesAzure()
            ? listBlobs(prefix, "&delimiter=%2F")
            : list(prefix, "delimiter=%2F&list-type=2", "Prefix"))
        .stream()
            .filter(one -> one.length() > prefix.length() && one.endsWith("/"))
            .map(one -> one.substring(prefix.length(), one.length() - 1))
            .toList();
  }

  /** Deletes all objects below a prefix that ends with a slash, and aborts their uploads. */
  public void deleteFolder(String prefix) {
    if (store.asOf() != null) {
      throw failure("a BackupStore with asOf is read-only");
    }
    if (store.usesAzure()) {
      // A hierarchical namespace lists directories too, and deletes only empty ones.
      listBlobs(prefix, "").stream()
          .sorted(Comparator.reverseOrder())
          .forEach(key -> delete(key, pathOf(key)));
      return;
    }
    for (String key : list(prefix, "list-type=2", "Key")) {
      delete(key, pathOf(key));
    }
    Document uploads =
        page(
            prefix,
            "prefix=" + RequestSigner.escape(prefix) + "&uploads=",
            "ListMultipartUploadsResult");
    List<String> keys = texts(uploads, "Key");
    List<String> ids = texts(uploads, "UploadId");
    for (int i = 0; i < keys.size(); i++) {
      String key = keys.get(i);
      if (key.startsWith(prefix)) {
        delete(key, pathOf(key) + "?uploadId=" + RequestSigner.escape(ids.get(i)));
      }
    }
  }

  private void delete(String key, String path) {
    HttpResponse<byte[]> response = send("DELETE", path);
    if (!Set.of(OK, ACCEPTED, NO_CONTENT, NOT_FOUND).contains(response.statusCode())) {
      throw refusal(key, response);
    }
  }

  /** Returns one element's values in all pages of a listing. */
  private List<String> list(String prefix, String options, String element) {
    var values = new ArrayList<String>();
    Optional<String> token = Optional.empty();
    do {
      String query =
          token.map(next -> "continuation-token=" + RequestSigner.escape(next) + "&").orElse("")
              + options
              + "&prefix="
              + RequestSigner.escape(prefix);
      Document page = page(prefix, query, "ListBucketResult");
      values.addAll(entries(page, element, prefix));
      token =
          texts(page, "NextContinuationToken").stream().filter(next -> !next.isEmpty()).findFirst();
    } while (token.isPresent());
    return values;
  }

  private List<String> listBlobs(String prefix, String options) {
    var names = new ArrayList<String>();
    String marker = "";
    do {
      Document page =
          page(
              prefix,
              "comp=list&restype=container"
                  + options
                  + (prefix.isEmpty() ? "" : "&prefix=" + RequestSigner.escape(prefix))
                  + (marker.isEmpty() ? "" : "&marker=" + RequestSigner.escape(marker)),
              "EnumerationResults");
      names.addAll(entries(page, "Name", prefix));
      marker = String.join("", texts(page, "NextMarker"));
    } while (!marker.isEmpty());
    return names;
  }

  private List<String> entries(Document page, String element, String prefix) {
    List<String> entries =
        texts(page, element).stream().filter(one -> one.startsWith(prefix)).toList();
    entries.forEach(limits::admitText);
    return entries;
  }

  ManifestVerifier verifier() {
    return verifier;
  }

  BucketLimits limits() {
    return limits;
  }

  private Map<String, String> authorization(
      String method, URI uri, Optional<String> range, String signedFor) {
    if (!accessToken.isEmpty()) {
      return Map.of("Authorization", "Bearer " + accessToken, "x-ms-version", AzureSigner.VERSION);
    }
    return store.usesAzure()
        ? azureSigner.headers(method, uri, range, Instant.now())
        : signer.headers(method, uri, signedFor, Instant.now());
  }

  private Document page(String prefix, String query, String rootElement) {
    HttpResponse<byte[]> response = send("GET", "?" + query);
    return listing(response, rootElement).orElseThrow(() -> refusal(prefix, response));
  }

  static Optional<Document> listing(HttpResponse<byte[]> response, String rootElement) {
    return parse(response.body())
        .filter(xml -> response.statusCode() == OK && !texts(xml, rootElement).isEmpty());
  }

  private static String pathOf(String key) {
    return RequestSigner.escape(key).replace("%2F", "/");
  }

  /** Returns an object, or empty if it doesn't exist. */
  public Optional<byte[]> read(String key) {
    return read(key, Optional.empty());
  }

  /** Returns no bytes for an object that is too large to be a manifest. */
  Optional<byte[]> readManifest(String key) {
    try {
      return read(key);
    } catch (ViewException e) {
      if (e.getCause() instanceof BufferOverflowException) {
        return Optional.of(new byte[0]);
      }
      throw e;
    }
  }

  private Optional<byte[]> readStart(String url) {
    return read(prefixOf(url), Optional.of("bytes=0-" + (ManifestVerifier.MARK_BYTES - 1)));
  }

  private Optional<byte[]> read(String key, Optional<String> range) {
    return history()
        .map(past -> past.versionOf(key).map(id -> "?versionId=" + RequestSigner.escape(id)))
        .orElse(Optional.of(""))
        .flatMap(query -> download(key, query, range));
  }

  private Optional<byte[]> download(String key, String query, Optional<String> range) {
    HttpResponse<byte[]> response = send("GET", pathOf(key) + query, range);
    return switch (response.statusCode()) {
      case OK, PARTIAL_CONTENT -> Optional.of(response.body());
      case NOT_FOUND -> Optional.empty();
      default -> throw refusal(key, response);
    };
  }

  HttpResponse<byte[]> send(String method, String path) {
    return send(method, path, Optional.empty());
  }

  private HttpResponse<byte[]> send(String method, String path, Optional<String> range) {
    for (int attempt = 1; ; attempt++) {
      String signedFor = region;
      String url = bucketUrl(endpoint, store.bucket(), signedFor) + path;
      URI uri = uri(store.usesAzure() ? url.replace("/?", "?") : url);
      var request =
          HttpRequest.newBuilder(uri)
              .method(method, HttpRequest.BodyPublishers.noBody())
              .timeout(REQUEST_TIMEOUT);
      range.ifPresent(bytes -> request.header("Range", bytes));
      authorization(method, uri, range, signedFor).forEach(request::header);
      proxy.ifPresent(one -> one.authorize(request::header));
      try {
        HttpResponse<byte[]> response = exchange(request.build());
        // Amazon S3 names the bucket's region when it refuses a request for another one.
        Optional<String> other =
            response
                .headers()
                .firstValue("x-amz-bucket-region")
                .filter(name -> name.matches("[a-z0-9-]+") && !name.equals(signedFor));
        if (response.statusCode() == OK
            || attempt == ATTEMPTS
            || (other.isEmpty() && response.statusCode() < FIRST_SERVER_ERROR)) {
          return response;
        }
        region = other.orElse(signedFor);
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw unreachable(uri, e);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw failure("reading the bucket was interrupted");
      }
    }
  }

  /** A request's own timeout ends with the headers, and would allow a body that never ends. */
  private HttpResponse<byte[]> exchange(HttpRequest request)
      throws IOException, InterruptedException {
    Duration timeout = limits.admitRequest(request.uri(), proxy);
    var pending =
        http.sendAsync(
            request,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofByteArray(), limits.maxBodyBytes()));
    try {
      HttpResponse<byte[]> response = pending.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      limits.admitBody(response.body());
      return response;
    } catch (TimeoutException e) {
      throw new IOException(e);
    } catch (ExecutionException e) {
      // Java has no exception of its own for this limit.
      if (String.valueOf(e.getMessage()).contains("exceeds capacity")) {
        ViewException tooLarge =
            failure(
                "an answer of the object store is larger than %d MiB."
                    .formatted(limits.maxBodyBytes() >> 20));
        tooLarge.initCause(new BufferOverflowException());
        throw tooLarge;
      }
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } finally {
      pending.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  /** Returns the bucket's URL, which ends with a slash. It is the one that the agents use. */
  public static String bucketUrl(String endpoint, String bucket, String region) {
    if (endpoint.isEmpty()) {
      return "https://s3.%s.amazonaws.com%s/%s/"
          .formatted(region, region.startsWith("cn-") ? ".cn" : "", bucket);
    }
    String url =
        endpoint
            .replace("{bucket}", bucket)
            .replaceFirst("(?i)^(https://[^/]+):443\\b", "$1")
            .replaceFirst("(?i)^(http://[^/]+):80\\b", "$1");
    if (endpoint.contains("{bucket}")) {
      return url + "/";
    }
    // These object stores refuse path-style requests.
    if (url.matches("(?i).*\\.(aliyuncs|myqcloud)\\.com")) {
      return url.replace("://" + bucket + ".", "://").replace("://", "://" + bucket + ".") + "/";
    }
    return url + "/" + bucket + "/";
  }

  private URI uri(String text) {
    try {
      var uri = new URI(text);
      if (uri.getHost() != null && text.matches("(?i)https?://.*")) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // The message below has the value.
    }
    throw new ViewException(
        ViewException.Kind.INVALID,
        "the endpoint \"%s\" is not a URL such as https://s3.example.com".formatted(endpoint));
  }

  private static ViewException unreachable(URI uri, IOException cause) {
    String server = uri.getScheme() + "://" + uri.getRawAuthority();
    return failure(
        cause instanceof SSLException
            ? "the TLS connection to %s failed (%s). If it has a private CA, put that into the store's Secret as ca.crt."
                .formatted(server, cause.getMessage())
            : ("the object store at %s can't be reached from this machine. If only the cluster can"
                    + " reach it, forward a local port to it, and pass that URL with --endpoint.")
                .formatted(server));
  }

  static String errorCode(HttpResponse<byte[]> response) {
    return parse(response.body())
        .flatMap(xml -> texts(xml, "Code").stream().findFirst())
        .filter(text -> text.matches("\\w{1,100}"))
        .orElse("");
  }

  ViewException refusal(String key, HttpResponse<byte[]> response) {
    String code = errorCode(response);
    String verb = response.request().method().equals("GET") ? "read" : "delete";
    String advice =
        switch (code) {
          case "NoSuchBucket", "ContainerNotFound" -> "Check spec.bucket of the BackupStore.";
          case WRONG_REGION -> "Check spec.region of the BackupStore.";
          case "" -> "Check that the endpoint is that of an S3 object store.";
          case String _ when store.asOf() != null ->
              "Check the keys in the store's Secret. For asOf, they need s3:ListBucketVersions and s3:GetObjectVersion.";
          default ->
              "Check the keys in the store's Secret, and that they may list and %s this folder."
                  .formatted(verb);
        };
    return failure(
        "the object store refused to %s %s (%s). %s"
            .formatted(
                verb,
                location(key),
                code.isEmpty() ? "HTTP " + response.statusCode() : code,
                advice));
  }

  private static ViewException failure(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }

  private static Optional<Document> parse(byte[] xml) {
    try {
      var factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler());
      return Optional.of(builder.parse(new ByteArrayInputStream(xml)));
    } catch (SAXException | IOException e) {
      return Optional.empty();
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<String> texts(Document xml, String element) {
    NodeList nodes = xml.getElementsByTagName(element);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(index -> (Element) nodes.item(index))
        // Nested elements would repeat one text many times.
        .map(node -> node.getElementsByTagName("*").item(0) == null ? node.getTextContent() : "")
        .toList();
  }

  private static SSLContext trusting(String pem) {
    return CaBundle.trustOnly(pem)
        .orElseThrow(
            () -> failure("the ca.crt of the store's Secret is not a certificate in PEM format"));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }

  /** Decodes a store's Secret. */
  public static Map<String, String> keysIn(Secret secret) {
    var keys = new HashMap<String, String>();
    Objects.requireNonNullElse(secret.getData(), Map.<String, String>of())
        .forEach((key, value) ->
            keys.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
    return keys;
  }
}
