package io.upm.testkit.engine;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.spi.engine.EngineVersion;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.testcontainers.DockerClientFactory;

/**
 * The images to test an engine with: those in the system property {@code upm.ENGINE.images}, or
 * else all local ones that {@code images/podman-setup} builds.
 *
 * @param engine the name of the engine's images
 */
public record LocalImages(String engine) {
  private static final String LONG = "upm.long";

  /**
   * Returns the image names, oldest version first. Without a container runtime the test is skipped.
   * With a runtime but no image it fails.
   */
  public List<String> all() {
    assumeTrue(
        DockerClientFactory.instance().isDockerAvailable(),
        "no container runtime: run images/podman-setup and export what it prints");
    List<String> images = named();
    if (images.isEmpty()) {
      throw new IllegalStateException(
          "no image of %s: run images/podman-setup, or name some with -D%s"
              .formatted(engine, property()));
    }
    return images.stream().sorted(Comparator.comparing(LocalImages::version)).toList();
  }

  /**
   * For a test of behavior that all series share: returns only the oldest image, or all with {@code
   * -Dupm.long=true}.
   */
  public List<String> oldestUnlessLong() {
    return Boolean.getBoolean(LONG) ? all() : List.of(all().getFirst());
  }

  /** Like {@link #oldestUnlessLong}, but with the newest image. */
  public List<String> newestUnlessLong() {
    return Boolean.getBoolean(LONG) ? all() : List.of(all().getLast());
  }

  /**
   * Returns the image in the system property {@code upm.engine.image}. Without it, the test is
   * skipped.
   */
  public static String configured() {
    String image = System.getProperty("upm.engine.image", "").strip();
    if (image.isEmpty()) {
      String notice =
          "The plugin was not tested against its running engine. To do that, add --test-image IMAGE, or set upm.engine.image in pom.xml.";
      // Maven doesn't show why a test is skipped.
      System.out.println(notice);
      abort(notice);
    }
    return image;
  }

  /** Returns the version in an image's tag. */
  public static EngineVersion version(String image) {
    return EngineVersion.parse(image.substring(image.lastIndexOf(':') + 1));
  }

  private String property() {
    return "upm.%s.images".formatted(engine);
  }

  private List<String> named() {
    String property = System.getProperty(property(), "");
    if (!property.isEmpty()) {
      return List.of(property.split(",", -1));
    }
    return DockerClientFactory.lazyClient().listImagesCmd().exec().stream()
        .filter(image -> image.getRepoTags() != null)
        .flatMap(image -> Arrays.stream(image.getRepoTags()))
        .filter(tag -> tag.startsWith("upm.local/%s:".formatted(engine)))
        .distinct()
        .toList();
  }
}
