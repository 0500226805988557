package io.upm.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStore;
import io.upm.cli.support.ErrorLogProvider;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BucketReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The chains run in a process with its own home directory and environment. It has the providers for
 * metadata servers turned off, and resolves no names.
 */
class UserCredentialsTest {
  private static final String ROLE =
      """
      <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
      <AccessKeyId>role</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
      <Expiration>2099-01-01T00:00:00Z</Expiration></Credentials>
      <AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/a/b</Arn></AssumedRoleUser>
      </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>\
      """;

  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private final Path home;
  private final HttpServer server;

  UserCredentialsTest(@TempDir Path home) throws IOException {
    this.home = home;
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "region: eu-west-1",
        "region: cn-north-1, proxy: 'http://proxy.test'",
        "endpoint: 'https://{bucket}.s3.us-gov-west-1.amazonaws.com'",
        "provider: azure, endpoint: 'https://acme.blob.core.windows.net'"
      })
  void trustsTheVendorsServers(String fields) {
    assertThatCode(() -> checkRoute(fields, null, Map.of())).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "endpoint: 'https://s3.test'",
        "endpoint: 'http://s3.amazonaws.com'",
        "endpoint: 'https://api.execute-api.eu-west-1.amazonaws.com'",
        "region: 'other.test/'",
        "provider: azure, endpoint: 'https://acme.blob.core.windows.net.test'"
      })
  void trustsAnotherServerOnlyIfTheUserNamesIt(String fields) {
    assertThatThrownBy(() -> checkRoute(fields, null, Map.of())).hasMessageContaining("--endpoint");
    assertThatCode(() -> checkRoute(fields, "https://s3.test", Map.of()))
        .doesNotThrowAnyException();
  }

  @Test
  void refusesAProxyThatCouldReadTheRequests() {
    assertThatThrownBy(() -> checkRoute("proxy: 'http://a.test'", null, Map.of("ca.crt", "CA")))
        .hasMessageContaining("its proxy could read");
    assertThatThrownBy(() ->
            checkRoute(
                "proxy: 'http://a.test', endpoint: 'http://s3.test'", "http://s3.test", Map.of()))
        .hasMessageContaining("its proxy could read");
  }

  @Test
  void usesTheProfileOfAwsUnlessKeysAreSet() throws Exception {
    write(".aws/credentials", "[work]\naws_access_key_id = ann\naws_secret_access_key = s\n");

    assertThat(read("s3", Map.of("AWS_PROFILE", "work"))).isEmpty();
    assertThat(
            read(
                "s3",
                Map.of(
                    "AWS_PROFILE", "work",
                    "AWS_ACCESS_KEY_ID", "bob",
                    "AWS_SECRET_ACCESS_KEY", "s")))
        .isEmpty();

    assertThat(authorizations)
        .map(header -> header.replaceFirst(".*Credential=(\\w+)/.*", "$1"))
        .containsExactly("ann", "bob");
  }

  @Test
  void assumesARoleOfAws() throws Exception {
    var variables =
        Map.of(
            "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/a",
            "AWS_WEB_IDENTITY_TOKEN_FILE", write("token", "token").toString(),
            "AWS_ENDPOINT_URL_STS", endpoint());

    assertThat(read("s3", variables)).isEmpty();
    assertThat(authorizations).singleElement().asString().contains("Credential=role/");
  }

  @Test
  void usesTheLoginOfAzureUnlessATokenFileIsSet() throws Exception {
    Files.setPosixFilePermissions(
        write(
            "bin/az",
            "#!/bin/sh\necho '{\"accessToken\":\"login\",\"expiresOn\":\"2099-01-01 00:00:00.0\",\"expires_on\":4070908800}'\n"),
        PosixFilePermissions.fromString("rwx------"));

    assertThat(read("azure", Map.of())).isEmpty();
    assertThat(read("azure", Map.of("UPM_STORE_TOKEN_FILE", write("token", "file\n").toString())))
        .isEmpty();

    assertThat(authorizations).containsExactly("Bearer login", "Bearer file");
  }

  @Test
  void saysHowToLogInAndNothingElse() throws Exception {
    assertThat(read("s3", Map.of())).hasLineCount(1).contains("BackupStore vault", "aws sso login");
    assertThat(read("azure", Map.of())).hasLineCount(1).contains("az login");
    assertThat(authorizations).isEmpty();
  }

  private static void checkRoute(
      String fields, @Nullable String endpoint, Map<String, String> secret) {
    new UserCredentials(store(fields), endpoint, secret).requireTrustedRoute("a key");
  }

  private static BackupStore store(String fields) {
    return Serialization.unmarshal(
        "metadata: {name: vault}\nspec: {bucket: backups, %s}".formatted(fields),
        BackupStore.class);
  }

  private Path write(String name, String content) throws IOException {
    Files.createDirectories(home.resolve(name).resolveSibling(""));
    return Files.writeString(home.resolve(name), content);
  }

  private String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the output of {@link #main}. */
  private String read(String provider, Map<String, String> variables) throws Exception {
    Path output = home.resolve("output");
    var builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-Djdk.net.hosts.file=" + write("hosts", ""),
                "-cp",
                System.getProperty("java.class.path"),
                UserCredentialsTest.class.getName(),
                provider,
                endpoint())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", home.resolve("bin").toString());
    environment.put("AWS_REGION", "us-east-1");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AZURE_TOKEN_CREDENTIALS", "AzureCliCredential");
    environment.putAll(variables);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(output);
  }

  /** Reads an object as {@code PROVIDER ENDPOINT}, and prints only an error. */
  public static void main(String[] arguments) {
    ErrorLogProvider.install();
    BackupStore store = store("provider: " + arguments[0]);
    String endpoint = arguments[1];
    try (var bucket =
        new BucketReader(
            store.getSpec(),
            endpoint,
            Map.of(),
            new UserCredentials(store, endpoint, Map.of()).findIdentity())) {
      bucket.read("key").ifPresent(_ -> System.out.println("The mock has no objects."));
    } catch (ViewException e) {
      System.out.println(e.getMessage());
    }
    System.exit(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (exchange.getRequestMethod().equals("POST")) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(ROLE.getBytes(UTF_8));
      } else {
        authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
        exchange.sendResponseHeaders(404, -1);
      }
    }
  }
}
