package io.upm.testkit.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;

/** An existing S3 bucket that the cluster's Pods can reach. */
public record BackupBucket(String endpoint, String bucket, String accessKey, String secretKey) {
  static BackupBucket read(Path file) throws IOException {
    var properties = new Properties();
    try (var reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    Function<String, String> field =
        key ->
            Optional.ofNullable(properties.getProperty(key))
                .map(String::strip)
                .orElseThrow(() ->
                    new IllegalArgumentException("%s lacks the key %s.".formatted(file, key)));
    return new BackupBucket(
        field.apply("endpoint"),
        field.apply("bucket"),
        field.apply("accessKey"),
        field.apply("secretKey"));
  }

  /** Leaves out the keys. */
  @Override
  public String toString() {
    return "s3://%s at %s".formatted(bucket, endpoint);
  }
}
