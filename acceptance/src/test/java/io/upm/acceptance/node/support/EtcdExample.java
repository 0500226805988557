package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.author.LocalRepository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Builds {@code examples/etcd-plugin} as its tutorial describes: as a standalone Maven project,
 * against UPM's release artifacts in a local repository. Also builds the engine's image and pushes
 * the plugin to a registry.
 */
public final class EtcdExample implements AutoCloseable {
  public static final String VERSION = "3.6.5";
  static final Path FOLDER = Path.of("..", "examples", "etcd-plugin").toAbsolutePath().normalize();
  public static final Path ZIP = FOLDER.resolve("target").resolve("etcd-1.0.0.zip");

  private static final String PLUGIN = "etcd";
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final String host;
  private final Tool upm;

  private EtcdExample(String host, Tool upm) {
    this.host = host;
    this.upm = upm;
  }

  /** Builds the plugin and the image, and loads the image into the nodes. */
  public static EtcdExample build(Cluster cluster, NodeFaults nodes, Tool upm) throws IOException {
    Path repository =
        LocalRepository.make(Files.createTempDirectory("m2"), LocalRepository.upmVersion());
    run("mvn", "-q", "-B", "-Dmaven.repo.local=" + repository, "clean", "verify");
    Path image = FOLDER.resolve("target").resolve("etcd.tar");
    run("image/build", VERSION, image.toString());
    nodes.loadImage(image);
    String host = URI.create(cluster.client.getMasterUrl().toString()).getHost();
    return new EtcdExample(host, upm);
  }

  /** Verifies the plugin, pushes it to the registry and installs it. */
  public void install() {
    String verified = upm.runOffline("plugin", "verify", ZIP.toString()).expect(0).out();
    assertThat(verified).contains("TCK       config, life cycle, actions, topology proven by ");
    String source = push(ZIP);
    String image = "%s=upm.local/etcd:%1$s".formatted(VERSION);
    upm.run("plugin", "install", PLUGIN, "1.0.0", "--source", source, "--image", image).expect(0);
  }

  /** Pushes a build of the plugin to the registry, and returns its source. */
  public String push(Path zip) {
    // Start the registry just before the push. When a concurrent "upm plugin try" is cleaned up, it
    // stops a registry that is not in use.
    String source = "oci://%s/upm/%s".formatted(HostRegistry.start(host), PLUGIN);
    upm.runOffline("plugin", "push", zip.toString(), source, "--plain-http").expect(0);
    return source;
  }

  public static String read(String file) {
    try {
      return Files.readString(FOLDER.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void run(String... command) {
    Programs.run(FOLDER, LIMIT, List.of(command)).orFail(List.of(command));
  }

  @Override
  public void close() {
    upm.run("plugin", "remove", PLUGIN, "--orphan").expect(0);
  }
}
