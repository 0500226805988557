package io.upm.operations.bucket;

import io.upm.api.BackupStoreSpec;
import io.upm.operations.ViewException;
import java.util.Map;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/**
 * The credentials with which a {@link BucketReader} sends its requests.
 *
 * <p>This module never asks an SDK's default credential chain. A project's owner chooses the bucket
 * and the endpoint, so a server would lend its own identity to every project. Only the command line
 * tool passes a chain, which is that of its user.
 */
public sealed interface StoreIdentity {
  /** Signs requests to an S3 object store. */
  record AwsSignature(AwsCredentialsProvider credentials) implements StoreIdentity {}

  /** Signs requests to Azure Blob Storage with the storage account's key. */
  record AzureAccountKey(String account, String key) implements StoreIdentity {
    @Override
    public String toString() {
      return account;
    }
  }

  /** An OAuth access token of Azure or Google, which is asked for before each request. */
  record BearerToken(Supplier<String> token) implements StoreIdentity {}

  /**
   * Returns the identity that a store's Secret has.
   *
   * @throws ViewException if a key is missing or malformed
   */
  static StoreIdentity ofSecret(BackupStoreSpec store, Map<String, String> secret) {
    String accessToken = headerValue(secret, "accessToken");
    if (!accessToken.isEmpty()) {
      return new BearerToken(() -> accessToken);
    }
    String accessKey = headerValue(secret, "accessKey");
    String sessionToken = headerValue(secret, "sessionToken");
    String secretKey = secret.getOrDefault("secretKey", "").strip();
    if (accessKey.isEmpty() || secretKey.isEmpty()) {
      throw new ViewException(
          ViewException.Kind.REFUSED, "the store's Secret needs both accessKey and secretKey");
    }
    if (store.usesAzure()) {
      return new AzureAccountKey(accessKey, secretKey);
    }
    return new AwsSignature(
        StaticCredentialsProvider.create(
            sessionToken.isEmpty()
                ? AwsBasicCredentials.create(accessKey, secretKey)
                : AwsSessionCredentials.create(accessKey, secretKey, sessionToken)));
  }

  /** The HTTP client would quote an invalid header in its error. */
  private static String headerValue(Map<String, String> secret, String key) {
    String value = secret.getOrDefault(key, "").strip();
    if (!value.matches("[ -~]*")) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "the %s of the store's Secret has a line break or a character that isn't ASCII"
              .formatted(key));
    }
    return value;
  }
}
