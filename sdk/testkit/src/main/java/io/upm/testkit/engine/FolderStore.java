package io.upm.testkit.engine;

import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * An object store in a folder of a container, which the container's programs write and read.
 * Nothing is compressed or encrypted, because that is the mover's job and is tested there.
 */
public final class FolderStore implements ObjectStore {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int HEAD_BYTES = 64 << 10;

  private final EngineBox box;
  private final Path folder;
  private final Map<String, BackupManifest> manifests;

  public FolderStore(EngineBox box) {
    this(box, box.root().resolve("store"), new ConcurrentSkipListMap<>());
  }

  private FolderStore(EngineBox box, Path folder, Map<String, BackupManifest> manifests) {
    this.box = box;
    this.folder = folder;
    this.manifests = manifests;
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the same objects for another container's programs, until the first one is closed. */
  public FolderStore accessedFrom(EngineBox other) {
    return new FolderStore(other, folder, manifests);
  }

  /** Returns the file that holds an object. */
  public Path file(String key) {
    return folder.resolve(key.replace('/', '~'));
  }

  @Override
  public Stored put(String key, Encoding encoding, Feed writer, LongConsumer progress) {
    // An object appears only once it is complete.
    Path upload = scratchFile();
    shell(shellCommand(writer.program()) + " >" + upload, writer.input());
    try {
      byte[] content = Files.readAllBytes(upload);
      Files.move(upload, file(key), StandardCopyOption.ATOMIC_MOVE);
      int head = Math.min(HEAD_BYTES, content.length);
      return new Stored(
          new StoredObject(key, content.length, sha256(content), content.length, sha256(content)),
          new String(content, 0, head, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<StoredObject> putTar(
      String key, Encoding encoding, Feed writer, Path member, LongConsumer progress) {
    StoredObject stored = put(key, encoding, writer, progress).object();
    String name = String.valueOf(member.getFileName());
    List<String> tar = List.of("tar", "-C", member.resolveSibling("").toString(), "-x", name);
    get(stored, encoding, Feed.of(new ProcessSpec(tar, Map.of(), box.root())), _ -> {});
    return Optional.of(stored);
  }

  @Override
  public void get(StoredObject object, Encoding encoding, Feed reader, LongConsumer progress) {
    check(object, encoding, progress);
    Path download = scratchFile();
    String first = shellCommand(reader.program()) + " <" + download;
    Path code = scratchFile();
    try {
      Files.copy(file(object.key()), download);
      shell(
          reader
              .next()
              .map(next ->
                  "{ %s; echo $? >%s; } | %s && exit $(cat %s)"
                      .formatted(first, code, shellCommand(next), code))
              .orElse(first),
          new byte[0]);
      Files.delete(download);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path scratchFile() {
    return box.root().resolve("transfer-" + UUID.randomUUID());
  }

  @Override
  public StoredObject pack(String key, Encoding encoding, Path directory, LongConsumer progress) {
    ProcessSpec tar =
        new ProcessSpec(
            List.of("tar", "-C", directory.toString(), "-c", "."), Map.of(), box.root());
    return put(key, encoding, Feed.of(tar), progress).object();
  }

  @Override
  public void unpack(
      StoredObject object, Encoding encoding, Path directory, LongConsumer progress) {
    ProcessSpec tar =
        new ProcessSpec(List.of("tar", "-C", directory.toString(), "-x"), Map.of(), box.root());
    get(object, encoding, Feed.of(tar), progress);
  }

  @Override
  public void check(StoredObject object, Encoding encoding, LongConsumer progress) {
    try {
      if (!sha256(Files.readAllBytes(file(object.key()))).equals(object.sha256())) {
        throw PluginException.user(object.key() + " is damaged");
      }
    } catch (NoSuchFileException e) {
      throw PluginException.user(object.key() + " is missing", e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void publish(String prefix, BackupManifest manifest) {
    manifests.put(prefix, manifest);
  }

  @Override
  public Optional<BackupManifest> manifest(String prefix) {
    return Optional.ofNullable(manifests.get(prefix));
  }

  @Override
  public List<String> list(String prefix) {
    var keys = new ArrayList<String>();
    manifests.keySet().forEach(place -> keys.add(place + BackupManifest.NAME));
    try (var files = Files.list(folder)) {
      files.forEach(file -> keys.add(file.getFileName().toString().replace('~', '/')));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return keys.stream().filter(key -> key.startsWith(prefix)).sorted().toList();
  }

  @Override
  public void remove(String prefix) {
    manifests.keySet().removeIf(place -> (place + BackupManifest.NAME).startsWith(prefix));
    for (String key : list(prefix)) {
      try {
        Files.deleteIfExists(file(key));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void shell(String line, byte[] input) {
    ProcessRunner.Result result =
        box.run(new ProcessSpec(List.of("sh", "-c", line), Map.of(), box.root()), input, TIMEOUT);
    if (!result.succeeded()) {
      throw PluginException.user("exit code %d: %s".formatted(result.exitCode(), result.output()));
    }
  }

  private static String shellCommand(ProcessSpec spec) {
    return EngineBox.withEnvironment(spec).stream()
        .map(FolderStore::quote)
        .collect(
            Collectors.joining(" ", "(cd %s && exec ".formatted(quote(spec.directory())), ")"));
  }

  private static String quote(Object word) {
    return "'" + word.toString().replace("'", "'\\''") + "'";
  }

  private static String sha256(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
