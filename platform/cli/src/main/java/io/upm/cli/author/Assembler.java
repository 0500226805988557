package io.upm.cli.author;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.support.CliException;
import io.upm.cli.support.LocalDownloads;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.runtime.plugin.VerifiedBuild;
import io.upm.runtime.plugin.source.OciLayout;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches exactly the plugins that a file lists, and writes them as a directory, an OCI layout, and
 * a lock file with versions, sources and digests. The output is reproducible. No plugin code is
 * run.
 */
final class Assembler {
  /** The name of the lock file in an assembly. */
  static final String LOCK = "upm.lock";

  private static final JsonMapper JSON = new JsonMapper();

  private final String dockerConfig;
  private final InstantSource clock;
  private final SortedMap<String, String> bundledVersions;

  /**
   * @param dockerConfig text of a Docker configuration file with credentials for registries and web
   *     servers; {@code {}} for none
   * @param bundledVersions the versions of this release's plugins, by id
   */
  Assembler(String dockerConfig, InstantSource clock, SortedMap<String, String> bundledVersions) {
    this.bundledVersions = bundledVersions;
    this.dockerConfig = dockerConfig;
    this.clock = clock;
  }

  /**
   * A plugin in an assembly.
   *
   * @param source where runtimes fetch it from
   * @param digest SHA-256, as {@code sha256:…}
   * @param signedBy name of the trusted key that signed it; empty for none
   */
  record Assembled(
      String id,
      String version,
      String source,
      String digest,
      long bytes,
      String signedBy,
      Optional<String> pullSecret) {}

  /** The input of an assembly, and the plugins that were downloaded for it. */
  record Result(AssemblyFile file, List<Assembled> downloaded) {}

  /** Thrown when the assembly fails. The message is one sentence that says why. */
  static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    Failure(String sentence) {
      super(sentence);
    }
  }

  private record Locked(
      @JsonProperty("id") String id,
      @JsonProperty("version") String version,
      @JsonProperty("source") String source,
      @JsonProperty("digest") String digest,
      @JsonProperty("bytes") long bytes,
      @JsonProperty("signedBy") @Nullable String signedBy,
      @JsonProperty("pullSecret") @Nullable String pullSecret) {}

  private record Lock(
      @JsonProperty("lockVersion") int lockVersion,
      @JsonProperty("plugins") List<Locked> plugins,
      @JsonProperty("bundled") @Nullable List<String> bundled,
      @JsonProperty("trust") @Nullable JsonNode trust) {}

  /**
   * Builds the assembly.
   *
   * @param name the name of {@code upm.yaml}, for messages
   * @param file its text
   * @param locked text of an existing lock file; only its digests are accepted
   * @param out a directory that is missing, empty, or holds a previous assembly, which is replaced
   *     completely on success
   */
  Result assemble(String name, String file, Optional<String> locked, Path out)
      throws Failure, InterruptedException {
    AssemblyFile assemblyFile = parse(name, file);
    Map<String, String> digests = lockedDigests(locked, assemblyFile);
    Path target = out.toAbsolutePath().normalize();
    checkReplaceable(target);
    try {
      Path parent = Files.createDirectories(target.resolveSibling("").normalize());
      Path draft = Files.createTempDirectory(parent, ".upm-assembly-");
      try {
        List<Assembled> assembled = fetchAll(assemblyFile, digests, draft);
        replace(target, draft.resolve("assembly"));
        return new Result(assemblyFile, assembled);
      } finally {
        delete(draft);
      }
    } catch (IOException e) {
      throw new Failure("cannot write the assembly: " + describe(e));
    }
  }

  private List<Assembled> fetchAll(
      AssemblyFile assemblyFile, Map<String, String> digests, Path draft)
      throws Failure, IOException, InterruptedException {
    Path assembly = Files.createDirectories(draft.resolve("assembly"));
    Path plugins = Files.createDirectories(assembly.resolve("plugins"));
    var layout = new OciLayout(assembly.resolve("oci"));
    var downloads =
        new LocalDownloads(draft.resolve("cache"), assemblyFile.trust(), dockerConfig, clock);
    var assembled = new ArrayList<Assembled>();
    for (AssemblyFile.Entry entry : assemblyFile.plugins()) {
      VerifiedBuild verified = fetchAndVerify(downloads, entry);
      String digest = verified.archive().key().digest();
      checkDigest(entry, digest, digests);
      Path zip = plugins.resolve("%s-%s.zip".formatted(entry.id(), entry.version()));
      Path signature = Path.of(zip + ".sig");
      copy(verified.archive().path(), downloads.signature(digest), zip, signature);
      layout.add(entry.id(), entry.version(), zip, signature);
      assembled.add(assembled(assemblyFile, entry, verified, Files.size(zip)));
    }
    layout.close();
    Files.write(assembly.resolve(LOCK), lock(assemblyFile, assembled));
    return assembled;
  }

  private static void copy(Path from, Optional<byte[]> signed, Path zip, Path signature)
      throws IOException {
    Files.copy(from, zip);
    if (signed.isPresent()) {
      Files.write(signature, signed.get());
    }
  }

  private static Assembled assembled(
      AssemblyFile assemblyFile, AssemblyFile.Entry entry, VerifiedBuild verified, long bytes) {
    return new Assembled(
        entry.id(),
        entry.version(),
        assemblyFile.sourceOf(entry),
        "sha256:" + verified.archive().key().digest(),
        bytes,
        verified.signedBy().orElse(""),
        entry.pullSecret());
  }

  private AssemblyFile parse(String name, String file) throws Failure {
    try {
      return AssemblyFile.parse(name, file, bundledVersions);
    } catch (CliException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
  }

  private static VerifiedBuild fetchAndVerify(LocalDownloads downloads, AssemblyFile.Entry entry)
      throws Failure, InterruptedException {
    try {
      return downloads.fetch(entry.id(), entry.version(), entry.source(), Optional.empty());
    } catch (PluginRejectedException e) {
      throw new Failure("%s %s: %s".formatted(entry.id(), entry.version(), e.sentence()));
    } catch (NoSuchFileException e) {
      throw new Failure(
          "%s %s: there is no file %s"
              .formatted(entry.id(), entry.version(), ((PluginSource.File) entry.source()).path()));
    } catch (IOException | IllegalArgumentException e) {
      throw new Failure(
          "%s %s can't be fetched from %s: %s"
              .formatted(entry.id(), entry.version(), entry.source().text(), describe(e)));
    }
  }

  private static void checkDigest(
      AssemblyFile.Entry entry, String digest, Map<String, String> locked) throws Failure {
    if (entry.digest().isPresent() && !entry.digest().get().equals(digest)) {
      throw new Failure(
          "%s %s: %s is sha256:%s, but the file requires sha256:%s"
              .formatted(
                  entry.id(),
                  entry.version(),
                  entry.source().text(),
                  digest,
                  entry.digest().get()));
    }
    String before = locked.get(entry.id() + " " + entry.version());
    if (before != null && !before.equals("sha256:" + digest)) {
      throw new Failure(
          "%s %s: %s is sha256:%s, but the lock file has %s"
              .formatted(entry.id(), entry.version(), entry.source().text(), digest, before));
    }
  }

  private static void requireLocked(Stream<String> plugins, Collection<String> locked)
      throws Failure {
    Optional<String> added = plugins.filter(one -> !locked.contains(one)).findFirst();
    if (added.isPresent()) {
      throw new Failure(
          added.get() + " is not in the lock file: create a new one, without --locked");
    }
  }

  private static Map<String, String> lockedDigests(Optional<String> locked, AssemblyFile file)
      throws Failure {
    var digests = new LinkedHashMap<String, String>();
    if (locked.isPresent()) {
      try {
        Lock lock = JSON.readValue(locked.get(), Lock.class);
        lock.plugins().forEach(one -> digests.put(one.id() + " " + one.version(), one.digest()));
        requireLocked(
            file.plugins().stream().map(one -> one.id() + " " + one.version()), digests.keySet());
        requireLocked(
            file.bundled().stream(), Objects.requireNonNullElse(lock.bundled(), List.of()));
      } catch (JsonProcessingException e) {
        throw new Failure("cannot read the lock file: " + e.getOriginalMessage());
      }
    }
    return digests;
  }

  private static byte[] lock(AssemblyFile file, List<Assembled> assembled) throws IOException {
    // Version 2 of the format has added these fields.
    boolean extended =
        !file.bundled().isEmpty()
            || file.trustSettings().isPresent()
            || assembled.stream().anyMatch(one -> one.pullSecret().isPresent());
    ObjectNode lock = JSON.createObjectNode().put("lockVersion", extended ? 2 : 1);
    file.bundled().forEach(id -> lock.withArrayProperty("bundled").add(id));
    file.trustSettings().ifPresent(settings -> lock.set("trust", settings));
    var plugins = lock.putArray("plugins");
    for (Assembled one : assembled) {
      ObjectNode row = plugins.addObject();
      row.put("id", one.id()).put("version", one.version()).put("source", one.source());
      row.put("digest", one.digest()).put("bytes", one.bytes());
      one.pullSecret().ifPresent(name -> row.put("pullSecret", name));
      if (!one.signedBy().isEmpty()) {
        row.put("signedBy", one.signedBy());
      }
    }
    // Use the same line ending on every platform.
    var indenter = new DefaultIndenter("  ", "\n");
    var printer =
        new DefaultPrettyPrinter().withArrayIndenter(indenter).withObjectIndenter(indenter);
    return (JSON.writer(printer).writeValueAsString(lock) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static void checkReplaceable(Path out) throws Failure {
    if (!Files.exists(out) || Files.exists(out.resolve(LOCK))) {
      return;
    }
    try (Stream<Path> files = Files.list(out)) {
      if (files.findAny().isPresent()) {
        throw new Failure(
            "%s is not empty and is not an assembly: choose another directory, or empty it"
                .formatted(out));
      }
    } catch (IOException e) {
      throw new Failure("%s is not a writable directory: %s".formatted(out, describe(e)));
    }
  }

  private static void replace(Path target, Path assembly) throws IOException {
    delete(target);
    Files.move(assembly, target);
  }

  private static void delete(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    try {
      WorkDirectories.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("can't delete " + directory, e);
    }
  }

  private static String describe(Exception e) {
    String message = e.getMessage();
    return message == null || message.isBlank() ? e.getClass().getSimpleName() : message;
  }
}
