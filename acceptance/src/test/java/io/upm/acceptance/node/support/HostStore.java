package io.upm.acceptance.node.support;

import static org.awaitility.Awaitility.await;

import com.azure.core.util.Configuration;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.bucket.BucketReader;
import io.upm.testkit.engine.StoreRuleProxy;
import io.upm.testkit.scenario.BackupBucket;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Assumptions;

/**
 * A real S3 server on this machine that Pods can reach and that stores its objects in a folder.
 * {@code UPM_S3_SERVER} names the program.
 */
public final class HostStore implements AutoCloseable {
  public static final String BUCKET = "backups";
  private static final String ACCESS_KEY = "acceptance";

  private final String address;
  private final String secretKey;
  private final Path folder;
  private final HostProgram program;
  private Optional<StoreRuleProxy> proxy = Optional.empty();

  private HostStore(String address, String secretKey, Path folder, HostProgram program) {
    this.address = address;
    this.secretKey = secretKey;
    this.folder = folder;
    this.program = program;
  }

  /**
   * Starts a server.
   *
   * @param host this machine's address in the nodes' network
   * @param directory the directory for its objects and its log
   */
  public static HostStore start(String host, Path directory) throws IOException {
    String program = program("UPM_S3_SERVER");
    createBucketFolder(directory);
    return start(
        host,
        directory,
        (address, folder, secretKey) -> {
          var builder =
              new ProcessBuilder(program, "--quiet", "--port", address, "posix", folder.toString());
          builder
              .environment()
              .putAll(Map.of("ROOT_ACCESS_KEY", ACCESS_KEY, "ROOT_SECRET_KEY", secretKey));
          return builder;
        });
  }

  /**
   * Starts MinIO, which needn't be compiled. Its objects are no plain files, so {@link #file}
   * doesn't find them.
   */
  public static HostStore startPackaged(String host, Path directory) throws IOException {
    createBucketFolder(directory);
    return startMinio(host, directory);
  }

  /**
   * Starts MinIO with Object Lock, which includes versioning. Versity's gateway won't do, because
   * it gives a version the time at which it was replaced.
   */
  public static HostStore startVersioned(String host, Path directory) throws IOException {
    HostStore store = startMinio(host, directory);
    try {
      store.request("PUT", /* path= */ "", "--header", "x-amz-bucket-object-lock-enabled: true");
    } catch (AssertionError e) {
      store.close();
      throw e;
    }
    return store;
  }

  private static void createBucketFolder(Path directory) throws IOException {
    Files.createDirectories(directory.resolve("store").resolve(BUCKET));
  }

  private static HostStore startMinio(String host, Path directory) throws IOException {
    String program = program("UPM_MINIO_SERVER");
    return start(
        host,
        directory,
        (address, folder, secretKey) -> {
          var builder =
              new ProcessBuilder(
                  program,
                  "server",
                  "--quiet",
                  "--certs-dir",
                  directory.resolve("certs").toString(),
                  "--address",
                  address,
                  folder.toString());
          builder
              .environment()
              .putAll(
                  Map.of(
                      "MINIO_ROOT_USER",
                      ACCESS_KEY,
                      "MINIO_ROOT_PASSWORD",
                      secretKey,
                      "MINIO_UPDATE",
                      "off",
                      "MINIO_BROWSER",
                      "off"));
          return builder;
        });
  }

  /** Starts Azurite, the emulator of Azure Blob Storage, and creates the container. */
  public static HostStore startAzure(String host, Path directory)
      throws IOException, InterruptedException {
    int port = HostProgram.freePort(host);
    String key =
        Base64.getEncoder()
            .encodeToString(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
    var builder =
        new ProcessBuilder(
            program("UPM_AZURITE"),
            "--silent",
            "--disableTelemetry",
            "--skipApiVersionCheck",
            "--blobHost",
            host,
            "--blobPort",
            String.valueOf(port),
            "--location",
            directory.toString());
    builder.environment().put("AZURITE_ACCOUNTS", ACCESS_KEY + ":" + key);
    var store =
        new HostStore(
            host + ":" + port + "/" + ACCESS_KEY,
            key,
            directory,
            HostProgram.start(builder, host, port, directory.resolve("log")));
    new BlobContainerClientBuilder()
        .endpoint(store.endpoint() + "/" + BUCKET)
        .serviceVersion(BlobServiceVersion.V2021_12_02)
        .credential(new StorageSharedKeyCredential(ACCESS_KEY, key))
        .configuration(Configuration.NONE)
        .buildClient()
        .create();
    return store;
  }

  private interface ServerCommand {
    ProcessBuilder build(String address, Path folder, String secretKey);
  }

  private static String program(String variable) {
    String program = System.getenv().getOrDefault(variable, "");
    Assumptions.assumeFalse(program.isEmpty(), variable + " names no S3 server");
    return program;
  }

  private static HostStore start(String host, Path directory, ServerCommand command)
      throws IOException {
    Path folder = Files.createDirectories(directory.resolve("store"));
    int port = HostProgram.freePort(host);
    String address = host + ":" + port;
    String secretKey = "store-" + UUID.randomUUID();
    ProcessBuilder builder = command.build(address, folder, secretKey);
    return new HostStore(
        address,
        secretKey,
        folder,
        HostProgram.start(builder, host, port, directory.resolve("log")));
  }

  public String endpoint() {
    return "http://"
        + proxy.map(one -> address.replaceFirst(":\\d+", ":" + one.port())).orElse(address);
  }

  /**
   * Returns the proxy before this server. From the first call on, {@link #endpoint} is the proxy's.
   */
  public StoreRuleProxy proxy() {
    if (proxy.isEmpty()) {
      URI server = URI.create(endpoint());
      proxy = Optional.of(new StoreRuleProxy(server.getHost(), server.getPort()));
    }
    return proxy.orElseThrow();
  }

  /** Sets one of the bucket's configurations, such as {@code lifecycle}. */
  public void configure(String subject, String xml) throws NoSuchAlgorithmException {
    byte[] digest = MessageDigest.getInstance("MD5").digest(xml.getBytes(StandardCharsets.UTF_8));
    request(
        "PUT",
        "?" + subject + "=",
        "--header",
        "Content-MD5: " + Base64.getEncoder().encodeToString(digest),
        "--header",
        "Content-Type: application/xml",
        "--data-binary",
        xml);
  }

  private void request(String method, String path, String... options) {
    var command = new ArrayList<>(List.of("curl", "-sS", "--fail-with-body", "--noproxy", "*"));
    command.addAll(
        List.of("--aws-sigv4", "aws:amz:us-east-1:s3", "--user", ACCESS_KEY + ":" + secretKey));
    command.addAll(List.of("--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "--retry", "5"));
    command.addAll(List.of(options));
    command.addAll(List.of("--request", method, "http://" + address + "/" + BUCKET + path));
    Programs.run(folder, Duration.ofMinutes(1), command).orFail(command);
  }

  /** Returns the tool's reader for a BackupStore with these further fields. */
  public BucketReader reader(Map<String, String> fields) {
    var spec = new HashMap<>(fields);
    spec.put("bucket", BUCKET);
    return new BucketReader(
        new JsonMapper().convertValue(spec, BackupStoreSpec.class),
        endpoint(),
        Map.of("accessKey", ACCESS_KEY, "secretKey", secretKey));
  }

  /**
   * Returns a time between all earlier and all later writes, even if their times have whole
   * seconds.
   */
  public static Instant timeBetweenWrites() {
    Instant time = Instant.now();
    await().until(() -> Instant.now().minusMillis(100).getEpochSecond() > time.getEpochSecond());
    return time;
  }

  /** Gives MinIO's bucket a lifecycle rule for all objects. */
  public void expireAfterDays(int days) throws NoSuchAlgorithmException {
    configure(
        "lifecycle",
        "<LifecycleConfiguration><Rule><ID>old</ID><Status>Enabled</Status><Filter><Prefix/></Filter>"
            + "<Expiration><Days>%d</Days></Expiration></Rule></LifecycleConfiguration>"
                .formatted(days));
  }

  /** Creates the BackupStore {@code s3}, which encrypts. Its key is saved, in this file. */
  public void declareIn(Cluster cluster) {
    cluster.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: s3-keys, annotations: {upm.io/saved-keys: 630dcd2966c43366}}
        stringData: {accessKey: %s, secretKey: %s, encryptionKey: AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupStore
        metadata: {name: s3}
        spec: {bucket: %s, endpoint: "%s", encryption: AES256, secretRef: {name: s3-keys}}
        """
            .formatted(ACCESS_KEY, secretKey, BUCKET, endpoint()));
  }

  /** Creates the BackupStore {@code s3} for an engine that can't encrypt its backups. */
  public void declareUnencryptedIn(Cluster cluster) {
    cluster.apply(secret("s3-keys", /* encryptionKey= */ ""));
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupStore
        metadata: {name: s3}
        spec: {bucket: %s, endpoint: "%s", encryption: none, secretRef: {name: s3-keys}}
        """
            .formatted(BUCKET, endpoint()));
  }

  public BackupBucket bucket() {
    return new BackupBucket(endpoint(), BUCKET, ACCESS_KEY, secretKey);
  }

  /** Returns the secret key, which is unique to this server. */
  public String secretKey() {
    return secretKey;
  }

  /** Returns the id of the server process, whose environment contains the keys. */
  public long pid() {
    return program.pid();
  }

  /** Returns the file that holds an object under an {@code s3://} location. */
  public Path file(String place, String name) {
    return folder.resolve(place.substring("s3://".length())).resolve(name);
  }

  /** Returns the manifest of a Secret with the access keys and an encryption key. */
  public String secret(String name, String encryptionKey) {
    return """
    apiVersion: v1
    kind: Secret
    metadata: {name: %s}
    stringData: {accessKey: %s, secretKey: %s, encryptionKey: "%s"}
    """
        .formatted(name, ACCESS_KEY, secretKey, encryptionKey);
  }

  /** Suspends the server. Connections still succeed, but get no response until {@link #thaw}. */
  public void freeze() throws IOException, InterruptedException {
    signal("STOP");
  }

  public void thaw() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String name) throws IOException, InterruptedException {
    int code =
        new ProcessBuilder("kill", "-" + name, String.valueOf(program.pid())).start().waitFor();
    if (code != 0) {
      throw new IllegalStateException("the store is gone");
    }
  }

  @Override
  public void close() {
    proxy.ifPresent(StoreRuleProxy::close);
    program.close();
  }
}
