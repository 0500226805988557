package io.upm.plugin.kafka.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** Prints the version of an image's server, and the oldest metadata that it can read. */
public final class ImageInfo {
  private ImageInfo() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    Class.forName("kafka.Kafka", false, ImageInfo.class.getClassLoader());
    Class<?> metadata = Class.forName("org.apache.kafka.server.common.MetadataVersion");
    // The class that reads this file is in another package from release to release.
    var build = new Properties();
    try (InputStream in = ImageInfo.class.getResourceAsStream("/kafka/kafka-version.properties")) {
      build.load(in);
    }
    String version = build.getProperty("version", "");
    String minimum = version.startsWith("3.") ? "MINIMUM_KRAFT_VERSION" : "MINIMUM_VERSION";
    System.out.println(
        "Kafka " + version + " reads metadata from " + metadata.getField(minimum).get(null));
  }
}
