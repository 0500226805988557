package io.upm.host.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoaderReferenceTest {
  /** Stands in for a plugin's record whose component type also belongs to the plugin. */
  public record Whole(Part part) {
    public record Part(int number) {}

    /** Makes the JVM bootstrap the record's {@code equals} and {@code hashCode}. */
    public static boolean use() {
      var one = new Whole(new Part(1));
      var other = new Whole(new Part(1));
      return one.equals(other) && one.hashCode() == other.hashCode();
    }
  }

  @Test
  void aLoaderWhoseRecordsWereComparedLastIsCollected() throws Exception {
    LoaderReference reference = compareInLoaderOfItsOwn();

    assertThat(reference.awaitCollected(Duration.ofSeconds(20))).isTrue();
  }

  private static LoaderReference compareInLoaderOfItsOwn() throws Exception {
    URL classes = Whole.class.getProtectionDomain().getCodeSource().getLocation();
    try (var loader =
        new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
      Class<?> whole = loader.loadClass(Whole.class.getName());
      assertThat(whole).isNotEqualTo(Whole.class);
      assertThat(whole.getMethod("use").invoke(null)).isEqualTo(true);
      return new LoaderReference(loader);
    }
  }
}
