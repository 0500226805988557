package io.upm.operations.bucket;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BucketClient.StoreError;
import io.upm.operations.bucket.StoreTransport.StoreUnreachableException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.BufferOverflowException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Lists and deletes folders, and reads small objects in a BackupStore's bucket. A client does that
 * by itself, because after a disaster no database is left whose agent could. All failures are
 * thrown as {@link ViewException}.
 */
public final class BucketReader implements AutoCloseable {
  /** The error code for a request that is signed for another region. */
  static final String WRONG_REGION = "AuthorizationHeaderMalformed";

  /** The cause of a {@link ViewException} for a request that the object store has refused. */
  static final class StoreRefusalException extends Exception {
    private static final long serialVersionUID = 1L;

    final String code;

    StoreRefusalException(String code) {
      this.code = code;
    }
  }

  private final BackupStoreSpec store;
  private final StoreTransport transport;
  private final BucketClient client;
  private final BucketLimits limits;
  private final ManifestVerifier verifier;

  /**
   * Creates a reader that has the identity of the store's Secret.
   *
   * @param endpoint the URL of the object store; empty for Amazon S3
   * @param secret the keys of the store's Secret
   */
  public BucketReader(BackupStoreSpec store, String endpoint, Map<String, String> secret) {
    this(store, endpoint, secret, System.getenv(), BucketLimits.DEFAULT);
  }

  /** Creates such a reader with limits, and with the proxy settings of this environment. */
  public BucketReader(
      BackupStoreSpec store,
      String endpoint,
      Map<String, String> secret,
      Map<String, String> environment,
      BucketLimits limits) {
    this(store, endpoint, secret, StoreIdentity.ofSecret(store, secret), environment, limits);
  }

  /** Creates a reader that takes only the CA and the encryption keys from the store's Secret. */
  public BucketReader(
      BackupStoreSpec store, String endpoint, Map<String, String> secret, StoreIdentity identity) {
    this(store, endpoint, secret, identity, System.getenv(), BucketLimits.DEFAULT);
  }

  private BucketReader(
      BackupStoreSpec store,
      String endpoint,
      Map<String, String> secret,
      StoreIdentity identity,
      Map<String, String> environment,
      BucketLimits limits) {
    this.store = store;
    this.limits = limits;
    this.verifier = ManifestVerifier.of(store, secret, this::readStart);
    URI url = urlOf(store, endpoint);
    this.transport =
        new StoreTransport(
            StoreProxy.find(store, endpoint, url, environment),
            secret.getOrDefault("ca.crt", ""),
            limits);
    this.client =
        store.usesAzure()
            ? new AzureBucketClient(url, identity, transport, limits)
            : new S3BucketClient(
                store, region -> urlOf(store, endpoint, region), identity, transport, limits);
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
    return call("read", prefix, () -> client.listFolders(prefix)).stream()
        .filter(one -> one.length() > prefix.length() && one.endsWith("/"))
        .map(one -> one.substring(prefix.length(), one.length() - 1))
        .toList();
  }

  /** Lists at most one object of the store's folder. */
  void testListing() {
    run("read", store.keyPrefix(), () -> client.listOneObject(store.keyPrefix()));
  }

  /** Deletes all objects below a prefix that ends with a slash, and aborts their uploads. */
  public void deleteFolder(String prefix) {
    if (store.asOf() != null) {
      throw failure("a BackupStore with asOf is read-only");
    }
    for (String key : call("read", prefix, () -> client.listForDeletion(prefix))) {
      run("delete", key, () -> client.delete(key));
    }
    run("delete", prefix, () -> client.abortUploads(prefix));
  }

  ManifestVerifier verifier() {
    return verifier;
  }

  BucketLimits limits() {
    return limits;
  }

  /** Returns an object, or empty if it doesn't exist. */
  public Optional<byte[]> read(String key) {
    return read(key, OptionalInt.empty());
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
    return read(prefixOf(url), OptionalInt.of(ManifestVerifier.MARK_BYTES));
  }

  private Optional<byte[]> read(String key, OptionalInt firstBytes) {
    return call("read", key, () -> client.read(key, firstBytes));
  }

  private <T> T call(String verb, String key, Supplier<T> request) {
    try {
      return request.get();
    } catch (RuntimeException e) {
      throw explain(verb, key, e);
    }
  }

  private void run(String verb, String key, Runnable request) {
    try {
      request.run();
    } catch (RuntimeException e) {
      throw explain(verb, key, e);
    }
  }

  /** The SDKs wrap what the transport throws. Their own messages quote the server's text. */
  private ViewException explain(String verb, String key, RuntimeException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ViewException explained) {
        return explained;
      }
      if (cause instanceof StoreUnreachableException) {
        String message = String.valueOf(cause.getMessage());
        return cause.getCause() instanceof SSLException
            ? failure(message)
            : ViewException.withCommand(
                ViewException.Kind.REFUSED,
                message,
                "If only the cluster can reach it, forward a local port to it, and pass that URL with --endpoint.");
      }
      Optional<StoreError> error = client.errorIn(cause);
      if (error.isPresent()) {
        return refusal(verb, key, error.get());
      }
    }
    // What remains is an answer without an error that the SDK couldn't parse.
    return Thread.currentThread().isInterrupted()
        ? StoreTransport.interrupted()
        : refusal(verb, key, new StoreError(HttpURLConnection.HTTP_OK, /* code= */ ""));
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

  static String regionOf(BackupStoreSpec store) {
    return store.actionParameters().getOrDefault("region", "us-east-1");
  }

  /**
   * Returns the URL to which a reader sends its requests, without a slash at its end.
   *
   * @param endpoint the URL of the object store; empty for Amazon S3
   */
  public static URI urlOf(BackupStoreSpec store, String endpoint) {
    return urlOf(store, endpoint, regionOf(store));
  }

  private static URI urlOf(BackupStoreSpec store, String givenEndpoint, String region) {
    String endpoint = givenEndpoint.strip().replaceFirst("/+$", "");
    String text = bucketUrl(endpoint, store.bucket(), region).replaceFirst("/$", "");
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

  private ViewException refusal(String verb, String key, StoreError error) {
    String code = error.code();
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
    ViewException refusal =
        failure(
            "the object store refused to %s %s (%s). %s"
                .formatted(
                    verb, location(key), code.isEmpty() ? "HTTP " + error.status() : code, advice));
    refusal.initCause(new StoreRefusalException(code));
    return refusal;
  }

  private static ViewException failure(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }

  @Override
  public void close() {
    client.close();
    transport.close();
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
