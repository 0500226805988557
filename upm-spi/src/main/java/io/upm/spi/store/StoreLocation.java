package io.upm.spi.store;

import io.upm.spi.Password;
import java.util.Objects;

/**
 * An S3 bucket, and the credentials for it.
 *
 * @param endpoint the URL of the object store; empty for AWS's endpoint in the region
 * @param region the region of the bucket
 * @param bucket the name of the bucket
 * @param authority the CA certificate in PEM that signed the store's certificate; empty for the
 *     well-known CAs
 * @param accessKey the access key id; empty to use the Pod's role, if it has one
 * @param secretKey the secret access key
 * @param sessionToken the session token of temporary credentials; otherwise empty
 */
public record StoreLocation(
    String endpoint,
    String region,
    String bucket,
    String authority,
    String accessKey,
    Password secretKey,
    Password sessionToken) {
  public StoreLocation {
    Objects.requireNonNull(endpoint, "endpoint");
    Objects.requireNonNull(region, "region");
    Objects.requireNonNull(bucket, "bucket");
    Objects.requireNonNull(authority, "authority");
    Objects.requireNonNull(accessKey, "accessKey");
    Objects.requireNonNull(secretKey, "secretKey");
    Objects.requireNonNull(sessionToken, "sessionToken");
  }

  /** Creates a location with long-term credentials. */
  public StoreLocation(
      String endpoint,
      String region,
      String bucket,
      String authority,
      String accessKey,
      Password secretKey) {
    this(endpoint, region, bucket, authority, accessKey, secretKey, Password.of(""));
  }
}
