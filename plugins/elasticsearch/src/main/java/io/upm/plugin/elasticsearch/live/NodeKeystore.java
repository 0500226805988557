package io.upm.plugin.elasticsearch.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ToolOutput;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the server's keystore in sync with the volume {@code secure-settings} and the credentials
 * of snapshot repositories.
 *
 * <p>All units mount the same Secret, and one invalid key keeps a server from starting. So a
 * running server validates a change first. If a start with unvalidated settings fails, the next
 * start uses the last accepted ones.
 */
public final class NodeKeystore {
  private static final String VOLUME = "secure-settings";
  private static final String ACCEPTED = "secure-settings.json";
  private static final String REFUSED = "refused-secure-settings.json";
  private static final String REPOSITORY_CREDENTIALS = "repository-credentials.json";
  private static final String STARTED = "started-secure-settings.json";
  private static final String INSTALLED = "installed-secure-settings.json";
  private static final String RELOADABLE =
      "((s3|gcs|azure)\\.client|discovery\\.ec2|xpack\\.(notification|monitoring))\\..*";

  private final ProcessRunner processes;
  private Map<String, String> lastChecked = Map.of();
  private Optional<String> refusal = Optional.empty();

  public NodeKeystore(ProcessRunner processes) {
    this.processes = processes;
  }

  public synchronized void prepareStart(NodeFiles files) {
    Map<String, String> mounted = files.readMountedFiles(VOLUME);
    boolean mayFailStart =
        mounted.equals(FlatFile.read(files.state(REFUSED)))
            || mounted.equals(FlatFile.read(files.run(STARTED)));
    Map<String, String> chosen =
        mayFailStart && !mounted.isEmpty() ? FlatFile.read(files.state(ACCEPTED)) : mounted;
    FlatFile.write(files.run(STARTED), chosen);
    Map<String, String> entries = withRepositoryCredentials(files, chosen);
    if (!entries.equals(FlatFile.read(files.run(INSTALLED)))) {
      buildKeystore(files, entries);
      FlatFile.write(files.run(INSTALLED), entries);
    }
  }

  /** Stores the repositories' credentials for the next {@link #refresh}, and for the next start. */
  public static void storeRepositoryCredentials(
      NodeFiles files, Collection<Map<String, String>> entries) {
    var all = new TreeMap<String, String>();
    entries.forEach(all::putAll);
    FlatFile.write(files.state(REPOSITORY_CREDENTIALS), all);
  }

  /**
   * Loads changed settings into the running server. Returns advice if some were refused or need a
   * restart.
   */
  public synchronized Optional<String> refresh(NodeFiles files, RestApi api) {
    Map<String, String> mounted = files.readMountedFiles(VOLUME);
    if (mounted.equals(FlatFile.read(files.state(ACCEPTED)))) {
      refusal = Optional.empty();
    } else if (refusal.isEmpty() || !mounted.equals(lastChecked)) {
      refusal = checkNames(api, mounted.keySet()).or(() -> rebuildAndReload(files, api, mounted));
      lastChecked = mounted;
      FlatFile.write(files.state(REFUSED), refusal.isPresent() ? mounted : Map.of());
      if (refusal.isEmpty()) {
        FlatFile.write(files.state(ACCEPTED), mounted);
      }
    }
    Map<String, String> accepted = FlatFile.read(files.state(ACCEPTED));
    return rebuildAndReload(files, api, accepted)
        .or(() -> refusal)
        .map(
            "The secure settings are refused, so the server keeps the previous ones: %s. Fix the Secret of the volume secure-settings"
                ::formatted)
        .or(() -> pendingRestart(files, accepted));
  }

  /**
   * Returns an error for the first name that is not a secure setting. The server reports a secure
   * setting as static, but doesn't list it among its settings.
   */
  private static Optional<String> checkNames(RestApi api, Set<String> names) {
    var settings = new ClusterSettings(api);
    Set<String> ordinary = settings.readWithDefaults().keySet();
    return names.stream()
        .filter(name ->
            ordinary.contains(name)
                || name.matches(
                    ".*\\.client\\.[^.]+\\.(endpoint|region|protocol|path_style_access)")
                || !settings.isStatic(name))
        .findFirst()
        .map(name -> name + " is not a secure setting of this server");
  }

  private static Optional<String> pendingRestart(NodeFiles files, Map<String, String> accepted) {
    Map<String, String> started = FlatFile.read(files.run(STARTED));
    return Stream.concat(accepted.keySet().stream(), started.keySet().stream())
        .filter(name ->
            !name.matches(RELOADABLE) && !Objects.equals(accepted.get(name), started.get(name)))
        .findFirst()
        .map(name ->
            "The secure setting %s takes effect after a restart: upm restart unitset/%s"
                .formatted(name, files.instance().identity().set()));
  }

  /**
   * Rebuilds the keystore if it has changed, and makes the server reload it. Returns the server's
   * error, if any.
   */
  private Optional<String> rebuildAndReload(
      NodeFiles files, RestApi api, Map<String, String> settings) {
    Map<String, String> entries = withRepositoryCredentials(files, settings);
    if (entries.equals(FlatFile.read(files.run(INSTALLED)))) {
      return Optional.empty();
    }
    buildKeystore(files, entries);
    Optional<String> error =
        api
            .send("POST", "/_nodes/_local/reload_secure_settings")
            .requireSuccess()
            .fields("nodes")
            .values()
            .stream()
            .map(node -> node.text("reload_exception", "reason"))
            .filter(reason -> !reason.isEmpty())
            .findFirst();
    if (error.isEmpty()) {
      FlatFile.write(files.run(INSTALLED), entries);
    }
    return error;
  }

  private static Map<String, String> withRepositoryCredentials(
      NodeFiles files, Map<String, String> settings) {
    Map<String, String> entries = FlatFile.read(files.state(REPOSITORY_CREDENTIALS));
    entries.putAll(settings);
    return entries;
  }

  /**
   * Builds the keystore with {@code elasticsearch-keystore}. The values are passed in files, so
   * that they don't appear on its command line.
   */
  private void buildKeystore(NodeFiles files, Map<String, String> entries) {
    Path work = files.run("keystore-work");
    String name = files.distribution().program() + ".keystore";
    FlatFile.write(files.run(INSTALLED), Map.of("state", "changing"));
    FileWork.run(
        "The keystore can't be written",
        () -> {
          Directories.delete(work);
          OwnerOnly.directory(work);
          var arguments =
              new ArrayList<>(
                  entries.isEmpty() ? List.of("create") : List.of("add-file", "--force", "--"));
          for (var entry : entries.entrySet()) {
            Path value = work.resolve("values").resolve(entry.getKey());
            OwnerOnly.write(
                value, withoutFinalNewline(Base64.getDecoder().decode(entry.getValue())));
            arguments.addAll(List.of(entry.getKey(), value.toString()));
          }
          ProcessRunner.Result result =
              processes.run(
                  files.command("-keystore", work, arguments), new byte[0], Duration.ofMinutes(3));
          if (!result.succeeded()) {
            throw PluginException.retryable(
                "The keystore can't be written: " + ToolOutput.error(result), null);
          }
          OwnerOnly.write(files.config(name), Files.readAllBytes(work.resolve(name)));
          Directories.delete(work);
        });
  }

  /**
   * Removes the newline with which editors and {@code echo} end a one-line value. Any other value
   * is the content of a file, and stays unchanged.
   */
  private static byte[] withoutFinalNewline(byte[] value) {
    String text = new String(value, UTF_8);
    return text.matches("\\p{Print}+\\r?\\n")
        ? text.replaceAll("[\\r\\n]", "").getBytes(UTF_8)
        : value;
  }
}
