package io.upm.cli.backup;

import com.azure.core.credential.SimpleTokenCache;
import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.identity.DefaultAzureCredentialBuilder;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.bucket.StoreIdentity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/**
 * Finds the user's own credentials for a store that has no access key, because it relies on the
 * Pods' identity.
 *
 * <p>Credentials that the user has set for the command come first. Otherwise the vendor's default
 * chain is used, which finds the user's login without being asked. The author of a BackupStore
 * could collect that with an endpoint or a proxy of their own. So the chain is used only for the
 * vendor's servers or the user's {@code --endpoint}, and only if the store's proxy can't read the
 * requests.
 *
 * @param endpoint the value of {@code --endpoint}
 * @param secret the keys of the store's Secret
 */
record UserCredentials(BackupStore store, @Nullable String endpoint, Map<String, String> secret) {
  private static final String TOKEN_FILE = "UPM_STORE_TOKEN_FILE";
  private static final String AWS_VARIABLES =
      "the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";

  /** Customers run servers under other names of these domains. */
  private static final Pattern VENDORS_HOST =
      Pattern.compile(
          "(.+\\.)?s3(-fips)?(\\.dualstack)?(\\.[a-z]+(-[a-z]+)+-\\d+)?\\.amazonaws\\.com(\\.cn)?"
              + "|.+\\.blob\\.core\\.(windows\\.net|chinacloudapi\\.cn|usgovcloudapi\\.net)",
          Pattern.CASE_INSENSITIVE);

  /** Returns the identity, after it has got credentials once, so that a command fails early. */
  StoreIdentity findIdentity() {
    BackupStoreSpec spec = store.getSpec();
    if (spec.usesAzure() && variable(TOKEN_FILE).isBlank()) {
      requireTrustedRoute(tokenAdvice());
      return azureChain();
    }
    if (spec.usesAzure() || spec.metadataServer() != null) {
      return StoreIdentity.ofSecret(spec, Map.of("accessToken", readTokenFile()));
    }
    if (!variable("AWS_ACCESS_KEY_ID").isBlank() && !variable("AWS_SECRET_ACCESS_KEY").isBlank()) {
      return StoreIdentity.ofSecret(
          spec,
          Map.of(
              "accessKey", variable("AWS_ACCESS_KEY_ID"),
              "secretKey", variable("AWS_SECRET_ACCESS_KEY"),
              "sessionToken", variable("AWS_SESSION_TOKEN")));
    }
    requireTrustedRoute(AWS_VARIABLES);
    return awsChain();
  }

  /**
   * Refuses a store whose author could get the requests.
   *
   * @param explicitCredentials what the user can set instead
   */
  void requireTrustedRoute(String explicitCredentials) {
    BackupStoreSpec spec = store.getSpec();
    String ownEndpoint = Objects.requireNonNullElse(spec.endpoint(), "");
    String usedEndpoint = Objects.requireNonNullElse(endpoint, ownEndpoint);
    URI url = BucketReader.urlOf(spec, usedEndpoint);
    boolean usesTls = url.getScheme().equalsIgnoreCase("https");
    if (spec.proxy() != null
        && usedEndpoint.equals(ownEndpoint)
        && (!usesTls || !secret.getOrDefault("ca.crt", "").isBlank())) {
      throw refusal(
          "its proxy could read your cloud login. To use your own credentials anyway, set "
              + explicitCredentials);
    }
    if (endpoint == null && !(usesTls && VENDORS_HOST.matcher(url.getHost()).matches())) {
      throw refusal(
          "this tool doesn't send your cloud login to %s://%s unasked. If you trust that server, pass the store's endpoint with --endpoint. Or set %s"
              .formatted(url.getScheme(), url.getHost(), explicitCredentials));
    }
  }

  private StoreIdentity awsChain() {
    AwsCredentialsProvider chain = DefaultCredentialsProvider.builder().build();
    var credentials =
        checked(
            chain::resolveCredentials,
            "no AWS credentials of yours were found. Log in with \"aws sso login\", choose a profile with AWS_PROFILE, or set "
                + AWS_VARIABLES);
    return new StoreIdentity.AwsSignature(credentials::get);
  }

  private StoreIdentity azureChain() {
    var storage = new TokenRequestContext().addScopes("https://storage.azure.com/.default");
    TokenCredential chain = new DefaultAzureCredentialBuilder().build();
    var tokens = new SimpleTokenCache(() -> chain.getToken(storage));
    return new StoreIdentity.BearerToken(
        checked(
            () -> tokens.getToken().blockOptional().orElseThrow().getToken(),
            "no Azure credentials of yours were found. Log in with \"az login\", or set "
                + tokenAdvice()));
  }

  /** A chain's own error lists every provider, and may quote the output of a login program. */
  private <T> Supplier<T> checked(Supplier<T> credentials, String problem) {
    Supplier<T> explained =
        () -> {
          try {
            return credentials.get();
          } catch (RuntimeException e) {
            throw refusal(problem);
          }
        };
    var _ = explained.get();
    return explained;
  }

  private String readTokenFile() {
    try {
      String token = Files.readString(Path.of(variable(TOKEN_FILE)));
      if (!token.isBlank()) {
        return token;
      }
    } catch (IOException e) {
      // It gets the same advice as an empty file.
    }
    throw refusal("this tool can't use the Pods' identity. Set " + tokenAdvice());
  }

  private String tokenAdvice() {
    return "%s to a file with the output of: %s"
        .formatted(
            TOKEN_FILE,
            store.getSpec().usesAzure()
                ? "az account get-access-token --resource https://storage.azure.com/ --query accessToken -o tsv"
                : "gcloud auth print-access-token");
  }

  private static String variable(String name) {
    return System.getenv().getOrDefault(name, "");
  }

  private ViewException refusal(String reason) {
    return new ViewException(
        ViewException.Kind.REFUSED,
        "BackupStore %s has no access key, and %s"
            .formatted(store.getMetadata().getName(), reason));
  }
}
