package io.upm.spi.capability;

/** The descriptions and patterns of the parameters that the host fills in from a BackupStore. */
public final class StoreParameters {
  public static final String DESTINATION = "Where to store backups: s3://bucket/folder/.";
  public static final String ENDPOINT = "URL of the S3 object store. Defaults to Amazon S3.";
  public static final String REGION =
      "Region of the bucket. Detected for Amazon S3; otherwise defaults to us-east-1.";
  public static final String COMPRESSION = "zstd (the default), gzip or none.";
  public static final String ENCRYPTION =
      "AES256 or none (the default). AES256 encrypts the backup before it leaves the Pod, with the Secret's encryptionKey.";

  /** The pattern of a location. Its groups are the bucket and the folder. */
  public static final String LOCATION =
      "s3://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])(?:/([\\w!.*'()/=+@:, -]{0,800}))?";

  /** That pattern in words. */
  public static final String LOCATION_RULE = "a location such as s3://bucket/folder/";

  private StoreParameters() {}
}
