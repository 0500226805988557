package io.upm.operations.bucket;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeader;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpPipelineBuilder;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.policy.AddDatePolicy;
import com.azure.core.http.policy.HttpPipelinePolicy;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import com.azure.core.http.rest.PagedIterable;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RequestRetryPolicy;
import com.azure.storage.common.policy.RetryPolicyType;
import com.azure.storage.common.policy.StorageSharedKeyCredentialPolicy;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.StoreIdentity.AwsSignature;
import io.upm.operations.bucket.StoreIdentity.AzureAccountKey;
import io.upm.operations.bucket.StoreIdentity.BearerToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Uses a container of Azure Blob Storage with Azure's SDK. */
final class AzureBucketClient implements BucketClient {
  /**
   * The SDK guesses from a URL's port whether its path starts with the account, which is wrong for
   * a forwarded port. So it gets this URL, which is replaced before a request is signed.
   */
  private static final String PLACEHOLDER = "https://account.blob.invalid/container";

  private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(100);

  private final BlobContainerClient container;
  private final BucketLimits limits;

  /**
   * @param url the container's URL, without a slash at its end
   */
  AzureBucketClient(
      URI url, StoreIdentity identity, StoreTransport transport, BucketLimits limits) {
    this.limits = limits;
    var retries =
        new RequestRetryOptions(
            RetryPolicyType.EXPONENTIAL,
            ATTEMPTS,
            /* tryTimeout= */ null,
            FIRST_RETRY_DELAY,
            FIRST_RETRY_DELAY.multipliedBy(ATTEMPTS),
            /* secondaryHost= */ null);
    this.container =
        new BlobContainerClientBuilder()
            .endpoint(PLACEHOLDER)
            // Emulators and Azure Stack lag behind the SDK's default.
            .serviceVersion(BlobServiceVersion.V2021_12_02)
            .pipeline(
                new HttpPipelineBuilder()
                    .httpClient(new TransportForAzure(transport))
                    .policies(
                        changing(request ->
                            request.setUrl(
                                url + request.getUrl().toString().substring(PLACEHOLDER.length()))),
                        new AddDatePolicy(),
                        authorizing(identity),
                        new RequestRetryPolicy(retries))
                    .build())
            .buildClient();
  }

  private static HttpPipelinePolicy authorizing(StoreIdentity identity) {
    return switch (identity) {
      case AzureAccountKey(String account, String key) -> {
        requireBase64(key);
        yield new StorageSharedKeyCredentialPolicy(new StorageSharedKeyCredential(account, key));
      }
      // The SDK's policy would let the server choose the token's scope and tenant.
      case BearerToken bearer ->
          changing(request ->
              request.setHeader(HttpHeaderName.AUTHORIZATION, "Bearer " + bearer.token().get()));
      case AwsSignature _ -> throw new IllegalArgumentException("Azure takes no AWS credentials");
    };
  }

  private static void requireBase64(String key) {
    try {
      var _ = Base64.getDecoder().decode(key);
    } catch (IllegalArgumentException e) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "the secretKey of the store's Secret must be the storage account's key, in base64 as Azure shows it");
    }
  }

  private static HttpPipelinePolicy changing(Consumer<HttpRequest> change) {
    return new HttpPipelineSyncPolicy() {
      @Override
      protected void beforeSendingRequest(HttpPipelineCallContext context) {
        change.accept(context.getHttpRequest());
      }
    };
  }

  @Override
  public List<String> listFolders(String prefix) {
    return names(prefix, container.listBlobsByHierarchy("/", below(prefix), /* timeout= */ null));
  }

  @Override
  public void listOneObject(String prefix) {
    var _ =
        container
            .listBlobs(below(prefix).setMaxResultsPerPage(1), /* timeout= */ null)
            .iterableByPage()
            .iterator()
            .hasNext();
  }

  /** A hierarchical namespace lists directories too, and deletes only empty ones. */
  @Override
  public List<String> listForDeletion(String prefix) {
    return names(prefix, container.listBlobs(below(prefix), /* timeout= */ null)).stream()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private static ListBlobsOptions below(String prefix) {
    return new ListBlobsOptions().setPrefix(prefix.isEmpty() ? null : prefix);
  }

  private List<String> names(String prefix, PagedIterable<BlobItem> listing) {
    var names = new ArrayList<String>();
    for (BlobItem item : listing) {
      if (item.getName().startsWith(prefix)) {
        limits.admitText(item.getName());
        names.add(item.getName());
      }
    }
    return names;
  }

  @Override
  public Optional<byte[]> read(String key, OptionalInt firstBytes) {
    var content = new ByteArrayOutputStream();
    try {
      container
          .getBlobClient(key)
          .downloadStreamWithResponse(
              content,
              firstBytes.isPresent() ? new BlobRange(0, (long) firstBytes.getAsInt()) : null,
              /* options= */ null,
              /* requestConditions= */ null,
              /* getRangeContentMd5= */ false,
              /* timeout= */ null,
              Context.NONE);
      return Optional.of(content.toByteArray());
    } catch (BlobStorageException e) {
      if (e.getStatusCode() == HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public void delete(String key) {
    container.getBlobClient(key).deleteIfExists();
  }

  /** Azure has no request for that. It discards uncommitted blocks after a week. */
  @Override
  public void abortUploads(String prefix) {}

  @Override
  public Optional<StoreError> errorIn(Throwable failure) {
    if (!(failure instanceof HttpResponseException error)) {
      return Optional.empty();
    }
    HttpResponse response = error.getResponse();
    String code = response.getHeaderValue(HttpHeaderName.fromString("x-ms-error-code"));
    return Optional.of(
        new StoreError(response.getStatusCode(), Objects.requireNonNullElse(code, "")));
  }

  /** The SDK's client holds nothing but the transport, which the reader closes. */
  @Override
  public void close() {}

  private record TransportForAzure(StoreTransport transport) implements HttpClient {
    /** The SDK retries on a few shared threads, which one slow store must not block. */
    @Override
    public Mono<HttpResponse> send(HttpRequest request) {
      return Mono.fromCallable(() -> exchange(request)).subscribeOn(Schedulers.boundedElastic());
    }

    @Override
    public HttpResponse sendSync(HttpRequest request, Context context) {
      try {
        return exchange(request);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private HttpResponse exchange(HttpRequest request) throws IOException {
      return new BufferedAnswer(
          request,
          transport.send(
              request.getHttpMethod().name(),
              URI.create(request.getUrl().toString()),
              request.getHeaders().stream()
                  .collect(Collectors.toMap(HttpHeader::getName, HttpHeader::getValuesList))));
    }
  }

  private static final class BufferedAnswer extends HttpResponse {
    private final StoreTransport.Answer answer;
    private final HttpHeaders headers;

    BufferedAnswer(HttpRequest request, StoreTransport.Answer answer) {
      super(request);
      this.answer = answer;
      this.headers = new HttpHeaders().setAll(answer.headers());
    }

    @Override
    public int getStatusCode() {
      return answer.status();
    }

    @Override
    @SuppressWarnings("deprecation") // It is abstract too.
    public String getHeaderValue(String name) {
      return headers.getValue(HttpHeaderName.fromString(name));
    }

    @Override
    public HttpHeaders getHeaders() {
      return headers;
    }

    @Override
    public Flux<ByteBuffer> getBody() {
      return getBodyAsByteArray().map(ByteBuffer::wrap).flux();
    }

    @Override
    public Mono<byte[]> getBodyAsByteArray() {
      return Mono.just(answer.body());
    }

    @Override
    public Mono<String> getBodyAsString() {
      return getBodyAsString(UTF_8);
    }

    @Override
    public Mono<String> getBodyAsString(Charset charset) {
      return Mono.just(new String(answer.body(), charset));
    }
  }
}
