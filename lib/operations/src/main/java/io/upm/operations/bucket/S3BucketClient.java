package io.upm.operations.bucket;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import io.upm.api.BackupStoreSpec;
import io.upm.operations.bucket.StoreIdentity.AwsSignature;
import io.upm.operations.bucket.StoreIdentity.BearerToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.endpoints.Endpoint;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Uses an S3 bucket with the AWS SDK. With the store's {@code asOf}, it reads past versions. */
final class S3BucketClient implements BucketClient {
  private final BackupStoreSpec store;
  private final Function<String, URI> urlInRegion;
  private final StoreIdentity identity;
  private final StoreTransport transport;
  private final BucketLimits limits;
  private final Map<String, S3Client> clientsByRegion = new ConcurrentHashMap<>();
  private volatile String region;

  /**
   * @param urlInRegion returns the bucket's URL, given a region
   */
  S3BucketClient(
      BackupStoreSpec store,
      Function<String, URI> urlInRegion,
      StoreIdentity identity,
      StoreTransport transport,
      BucketLimits limits) {
    this.store = store;
    this.urlInRegion = urlInRegion;
    this.identity = identity;
    this.transport = transport;
    this.limits = limits;
    this.region = BucketReader.regionOf(store);
  }

  /**
   * Nothing is left to the SDK's defaults, which come from this machine and its metadata server.
   */
  private S3Client createClient(String signingRegion) {
    Endpoint bucket = Endpoint.builder().url(urlInRegion.apply(signingRegion)).build();
    return S3Client.builder()
        .httpClient(new TransportForAws(transport, identity))
        .credentialsProvider(
            identity instanceof AwsSignature signature
                ? signature.credentials()
                : AnonymousCredentialsProvider.create())
        .region(Region.of(signingRegion))
        .endpointProvider(_ -> CompletableFuture.completedFuture(bucket))
        .defaultsMode(DefaultsMode.STANDARD)
        // Manifests have their own checks, and other vendors' checksums often differ from Amazon's.
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .overrideConfiguration(configuration ->
            configuration
                .defaultProfileFile(ProfileFile.aggregator().build())
                .retryStrategy(
                    AwsRetryStrategy.standardRetryStrategy().toBuilder()
                        .maxAttempts(ATTEMPTS)
                        .build()))
        .build();
  }

  /**
   * Amazon S3 names the bucket's region when it refuses a request for another one. The SDK follows
   * that only with its own choice of URLs.
   */
  private <T> T call(Function<S3Client, T> request) {
    String signedFor = region;
    try {
      return request.apply(clientsByRegion.computeIfAbsent(signedFor, this::createClient));
    } catch (S3Exception e) {
      region =
          e.awsErrorDetails()
              .sdkHttpResponse()
              .firstMatchingHeader("x-amz-bucket-region")
              .filter(name -> name.matches("[a-z0-9-]{1,63}") && !name.equals(signedFor))
              // A bucket has one region, and each client takes memory.
              .filter(name -> clientsByRegion.size() == 1 || clientsByRegion.containsKey(name))
              .orElseThrow(() -> e);
      return request.apply(clientsByRegion.computeIfAbsent(region, this::createClient));
    }
  }

  private Optional<BucketHistory> history() {
    return Optional.ofNullable(store.asOf())
        .map(time ->
            new BucketHistory(
                BucketHistory.parseAsOf(time),
                limits,
                page -> call(s3 -> s3.listObjectVersions(page.bucket(store.bucket()).build()))));
  }

  @Override
  public List<String> listFolders(String prefix) {
    return history()
        .map(past -> past.folders(prefix).stream().map(name -> prefix + name + "/").toList())
        .orElseGet(() ->
            list(prefix, "/", page -> page.commonPrefixes().stream().map(CommonPrefix::prefix)));
  }

  @Override
  public void listOneObject(String prefix) {
    var _ =
        call(s3 -> s3.listObjectsV2(list -> list.bucket(store.bucket()).prefix(prefix).maxKeys(1)));
  }

  @Override
  public List<String> listForDeletion(String prefix) {
    return list(prefix, /* delimiter= */ null, page -> page.contents().stream().map(S3Object::key));
  }

  private List<String> list(
      String prefix,
      @Nullable String delimiter,
      Function<ListObjectsV2Response, Stream<String>> namesIn) {
    var request =
        ListObjectsV2Request.builder()
            .bucket(store.bucket())
            .prefix(prefix)
            .delimiter(delimiter)
            .build();
    return call(s3 -> {
      var names = new ArrayList<String>();
      for (ListObjectsV2Response page : s3.listObjectsV2Paginator(request)) {
        for (String name : namesIn.apply(page).filter(one -> one.startsWith(prefix)).toList()) {
          limits.admitText(name);
          names.add(name);
        }
      }
      return names;
    });
  }

  @Override
  public Optional<byte[]> read(String key, OptionalInt firstBytes) {
    var request = GetObjectRequest.builder().bucket(store.bucket()).key(key);
    firstBytes.ifPresent(count -> request.range("bytes=0-" + (count - 1)));
    return history()
        .map(past -> past.versionOf(key).map(request::versionId))
        .orElse(Optional.of(request))
        .flatMap(get -> unlessMissing(s3 -> s3.getObjectAsBytes(get.build()).asByteArrayUnsafe()));
  }

  @Override
  public void delete(String key) {
    var _ = unlessMissing(s3 -> s3.deleteObject(object -> object.bucket(store.bucket()).key(key)));
  }

  @Override
  public void abortUploads(String prefix) {
    for (MultipartUpload upload :
        call(s3 -> s3.listMultipartUploads(list -> list.bucket(store.bucket()).prefix(prefix)))
            .uploads()) {
      if (upload.key().startsWith(prefix)) {
        var _ =
            unlessMissing(s3 ->
                s3.abortMultipartUpload(abort ->
                    abort.bucket(store.bucket()).key(upload.key()).uploadId(upload.uploadId())));
      }
    }
  }

  private <T> Optional<T> unlessMissing(Function<S3Client, T> request) {
    try {
      return Optional.of(call(request));
    } catch (S3Exception e) {
      if (e.statusCode() == HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public Optional<StoreError> errorIn(Throwable failure) {
    return failure instanceof S3Exception error
        ? Optional.of(
            new StoreError(
                error.statusCode(),
                Objects.requireNonNullElse(error.awsErrorDetails().errorCode(), "")))
        : Optional.empty();
  }

  @Override
  public void close() {
    clientsByRegion.values().forEach(S3Client::close);
  }

  private record TransportForAws(StoreTransport transport, StoreIdentity identity)
      implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest execution) {
      return new ExecutableHttpRequest() {
        @Override
        public HttpExecuteResponse call() throws IOException {
          return send(execution.httpRequest());
        }

        // Only the SDK's own timeouts abort, and none is set.
        @Override
        public void abort() {}
      };
    }

    private HttpExecuteResponse send(SdkHttpRequest request) throws IOException {
      SdkHttpRequest.Builder authorized = request.toBuilder();
      // Google's S3 API accepts an access token, which the SDK doesn't know.
      if (identity instanceof BearerToken bearer) {
        authorized.putHeader("Authorization", "Bearer " + bearer.token().get());
      }
      StoreTransport.Answer answer =
          transport.send(request.method().name(), request.getUri(), authorized.headers());
      return HttpExecuteResponse.builder()
          .response(
              SdkHttpResponse.builder()
                  .statusCode(answer.status())
                  .headers(answer.headers())
                  .build())
          .responseBody(AbortableInputStream.create(new ByteArrayInputStream(answer.body())))
          .build();
    }

    /** The reader closes the transport. */
    @Override
    public void close() {}
  }
}
