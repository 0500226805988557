package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.cli.support.CliException;
import io.upm.cli.support.DockerConfig;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.LocalDownloads;
import io.upm.cli.support.Printable;
import io.upm.cli.support.PrivateFiles;
import io.upm.cli.support.UserTerminal;
import io.upm.runtime.plugin.source.PluginCache;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.plugin.source.PluginTrust;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The cluster's plugins that the user has agreed to run on this machine.
 *
 * <p>A plugin runs with the user's permissions, so whoever manages a cluster must not be able to
 * start one here. A zip is stored under its digest, and only after the user's consent. Another
 * build therefore needs a new consent.
 */
public final class PulledPlugins {
  public static final String QUESTION = "Download it?";
  private static final String SHA256 = "sha256:";

  private final CommandSpec command;
  private final UserTerminal terminal;
  private final Path directory;

  /** A version in the status of a Plugin object. */
  public record Build(String id, String version, String engine, String source, String digest) {
    /**
     * @param version empty for the active one
     */
    public static Optional<Build> of(Plugin plugin, String version) {
      PluginPackageStatus status = plugin.getStatus();
      if (status == null) {
        return Optional.empty();
      }
      return status.versions().stream()
          .filter(one ->
              version.isEmpty()
                  ? one.digest().equals(status.digest())
                  : one.version().equals(version))
          // The digest becomes a file name, and the version part of a command to paste.
          .filter(one ->
              one.digest().matches(SHA256 + "[0-9a-f]{64}")
                  && one.version().matches("[0-9][\\w.+-]*"))
          .findFirst()
          .map(one ->
              new Build(
                  plugin.getMetadata().getName(),
                  one.version(),
                  Objects.requireNonNullElse(one.engine(), plugin.getMetadata().getName()),
                  Objects.requireNonNullElse(one.source(), plugin.getSpec().source()),
                  one.digest().substring(SHA256.length())));
    }

    String pullCommand() {
      return "upm plugin pull %s %s".formatted(id, version);
    }
  }

  public PulledPlugins(CommandSpec command) {
    this.command = command;
    this.terminal = UserTerminal.of(command);
    String home = terminal.variable("HOME").orElse(System.getProperty("user.home"));
    this.directory =
        terminal
            .variable("XDG_CACHE_HOME")
            .map(Path::of)
            .orElse(Path.of(home, ".cache"))
            .resolve("upm", "plugins");
  }

  /** Returns the build that provides an engine in the cluster, if the user may read Plugins. */
  static Optional<Build> inCluster(KubernetesClient client, String engine, String version) {
    try {
      return client.resources(Plugin.class).list().getItems().stream()
          .flatMap(plugin -> Build.of(plugin, version).stream())
          .filter(build -> build.engine().equals(engine))
          .findFirst();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the zip if it was pulled, and still has its digest. */
  public Optional<Path> find(Build build) {
    try {
      return new PluginCache(directory, InstantSource.system()).find(build.digest());
    } catch (IOException e) {
      throw new CliException(ExitCodes.FAILURE, "%s can't be read: %s".formatted(directory, e));
    }
  }

  /** Pulls the zip if there is a terminal and the user agrees. */
  Optional<Path> offer(Build build) {
    if (!terminal.isInteractive()) {
      return Optional.empty();
    }
    describe(build);
    return terminal.ask(QUESTION + " [y/N] ").strip().matches("(?i)y|yes")
        ? Optional.of(pull(build, PluginTrust.DEFAULT, new DockerConfig()))
        : Optional.empty();
  }

  /** Prints what the user is asked to agree to. */
  public void describe(Build build) {
    print(
        "The cluster's plugin %s %s is not on this machine."
            .formatted(build.id(), build.version()));
    print("  source  " + build.source());
    print("  digest  " + SHA256 + build.digest());
    print("upm connect and upm selftest will run its code here, with your permissions.");
  }

  /** Downloads the zip. The caller must have the user's consent. */
  public Path pull(Build build, PluginTrust trust, DockerConfig credentials) {
    try {
      PluginSource source = PluginSource.of(build.source(), build.version());
      if (source instanceof PluginSource.File) {
        throw failure(
            build,
            "its source is a file in the runtime's container. Ask your administrator for the zip, and set --plugins to its directory.");
      }
      print("downloading " + source.text());
      Files.createDirectories(directory, PrivateFiles.withMode(directory, "rwx------"));
      return new LocalDownloads(directory, trust, credentials.read(), InstantSource.system())
          .fetch(build.id(), build.version(), source, Optional.of(build.digest()))
          .archive()
          .path();
    } catch (PluginRejectedException e) {
      throw failure(
          build,
          e.reason() == PluginRejectedException.Reason.DIGEST_MISMATCH
              ? "%s no longer has the cluster's zip, sha256:%s. Ask its publisher why it has changed."
                  .formatted(build.source(), build.digest())
              : e.sentence());
    } catch (IOException | IllegalArgumentException e) {
      throw failure(
          build,
          "%s. If the source needs --plain-http, --authorities or --docker-config, add that to: %s"
              .formatted(e.getMessage(), build.pullCommand()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure(build, "the command was interrupted");
    }
  }

  private static CliException failure(Build build, String cause) {
    return new CliException(
        ExitCodes.FAILURE,
        Printable.line(
            "plugin %s %s can't be downloaded: %s".formatted(build.id(), build.version(), cause)));
  }

  private void print(String line) {
    PrintWriter err = command.commandLine().getErr();
    err.println(Printable.line(line));
    err.flush();
  }
}
