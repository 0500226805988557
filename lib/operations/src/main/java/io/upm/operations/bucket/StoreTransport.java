package io.upm.operations.bucket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.upm.api.http.CaBundle;
import io.upm.api.http.HttpProxy;
import io.upm.operations.ViewException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.BufferOverflowException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Sends the requests of both SDKs with Java's HTTP client. Every attempt passes {@link
 * BucketLimits} here, and an SDK gets only answers that are complete and within those limits.
 * Redirects are not followed.
 */
final class StoreTransport implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  /** Java's client sets these itself, to the values that the SDKs have signed. */
  private static final Set<String> DERIVED_HEADERS = Set.of("host", "content-length");

  private static final Pattern LISTING_QUERY =
      Pattern.compile("(^|&)(list-type=2|versions=?|uploads=?|comp=list)(&|$)");
  private static final Pattern LISTING_ELEMENT =
      Pattern.compile("<(List(Bucket|Versions|MultipartUploads)Result|EnumerationResults)\\b");

  @SuppressWarnings("ArrayRecordComponent") // It is never compared, and a copy would cost memory.
  record Answer(int status, Map<String, List<String>> headers, byte[] body) {}

  /** A network error, which the SDKs retry. Its message is for the user. */
  static final class StoreUnreachableException extends IOException {
    private static final long serialVersionUID = 1L;

    StoreUnreachableException(URI uri, Throwable cause) {
      super(describe(uri.getScheme() + "://" + uri.getRawAuthority(), cause), cause);
    }

    private static String describe(String server, Throwable cause) {
      return cause instanceof SSLException
          ? "the TLS connection to %s failed (%s). If it has a private CA, put that into the store's Secret as ca.crt."
              .formatted(server, cause.getMessage())
          : "the object store at %s can't be reached.".formatted(server);
    }
  }

  private final HttpClient http;
  private final Optional<HttpProxy> proxy;
  private final BucketLimits limits;

  /**
   * @param ca the only CAs to trust, as PEM; blank for those of Java
   */
  StoreTransport(Optional<HttpProxy> proxy, String ca, BucketLimits limits) {
    this.proxy = proxy;
    this.limits = limits;
    var client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    proxy.map(HttpProxy::selector).ifPresent(client::proxy);
    this.http = (ca.isBlank() ? client : client.sslContext(trusting(ca))).build();
  }

  /** Sends a request that has no body. */
  Answer send(String method, URI uri, Map<String, List<String>> headers)
      throws StoreUnreachableException {
    var request =
        HttpRequest.newBuilder(uri)
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(REQUEST_TIMEOUT);
    headers.forEach((name, values) -> {
      if (!DERIVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
        values.forEach(value -> request.header(name, value));
      }
    });
    proxy.ifPresent(one -> one.authorize(request::header));
    HttpResponse<byte[]> response = exchange(request.build());
    limits.admitBody(response.body());
    requireListingIfAsked(uri, response);
    return new Answer(response.statusCode(), withoutRetryAfter(response), response.body());
  }

  /** A request's own timeout ends with the headers, and would allow a body that never ends. */
  private HttpResponse<byte[]> exchange(HttpRequest request) throws StoreUnreachableException {
    Duration timeout = limits.admitRequest(request.uri(), proxy);
    var pending =
        http.sendAsync(
            request,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofByteArray(), limits.maxBodyBytes()));
    try {
      return pending.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new StoreUnreachableException(request.uri(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted();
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
      throw new StoreUnreachableException(
          request.uri(), e.getCause() instanceof IOException cause ? cause : e);
    } finally {
      pending.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  /** The SDKs would take any XML, such as the page of a web server, for an empty bucket. */
  private static void requireListingIfAsked(URI uri, HttpResponse<byte[]> response) {
    if (response.statusCode() < HttpURLConnection.HTTP_MULT_CHOICE
        && LISTING_QUERY.matcher(String.valueOf(uri.getRawQuery())).find()
        && !LISTING_ELEMENT.matcher(new String(response.body(), ISO_8859_1)).find()) {
      throw new IllegalStateException("the answer is not a listing");
    }
  }

  /** An SDK would sleep for as long as the server says, also beyond the limit of the read. */
  private static Map<String, List<String>> withoutRetryAfter(HttpResponse<?> response) {
    return HttpHeaders.of(
            response.headers().map(),
            (name, _) -> !name.toLowerCase(Locale.ROOT).contains("retry-after"))
        .map();
  }

  private static SSLContext trusting(String pem) {
    return CaBundle.trustOnly(pem)
        .orElseThrow(
            () -> failure("the ca.crt of the store's Secret is not a certificate in PEM format"));
  }

  static ViewException interrupted() {
    return failure("reading the bucket was interrupted");
  }

  private static ViewException failure(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
