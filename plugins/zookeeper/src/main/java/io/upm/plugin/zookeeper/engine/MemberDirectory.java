package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The directory with all of a server's persistent state, so that it can be replaced atomically.
 *
 * @param path ZooKeeper's {@code dataDir}, which also has the configuration that the server
 *     rewrites
 */
public record MemberDirectory(Path path) {
  /** The prefix of the file that ZooKeeper writes for each committed configuration version. */
  private static final String DYNAMIC = "zoo.cfg.dynamic.";

  private static final String STATE_FILE = "standing";

  /** The file with the host name of the server that last started on this directory. */
  private static final String HOST = "host";

  private static final long NEARLY_FULL_BYTES = 256L << 20;

  public static MemberDirectory of(Instance instance) {
    return new MemberDirectory(instance.layout().data().resolve("zookeeper"));
  }

  public DataExchange exchange() {
    return new DataExchange(path);
  }

  /** The directory of snapshots and transaction logs. */
  public Path versionDirectory() {
    return path.resolve("version-2");
  }

  /** A server that started but never synced has that directory, but no snapshot. */
  public boolean hasSnapshot() throws IOException {
    if (!Files.isDirectory(versionDirectory())) {
      return false;
    }
    try (Stream<Path> files = Files.list(versionDirectory())) {
      // A snapshot from the leader has this suffix until it is complete.
      return files
          .map(file -> file.getFileName().toString())
          .anyMatch(name -> name.startsWith("snapshot.") && !name.endsWith(".tmp"));
    }
  }

  /** Returns empty before the volume is initialized. */
  public Optional<ZookeeperVolumeState> state() {
    return read(path.resolve(STATE_FILE)).map(ZookeeperVolumeState::parse);
  }

  public void write(ZookeeperVolumeState volumeState) throws IOException {
    Directories.write(Files.createDirectories(path).resolve(STATE_FILE), volumeState.text() + "\n");
    Directories.flush(path.resolveSibling(""));
  }

  Instant stateChangedAt() throws IOException {
    return Files.getLastModifiedTime(path.resolve(STATE_FILE)).toInstant();
  }

  /** The data that was moved aside into the directory with this name. */
  public MemberDirectory replaced(String name) {
    return new MemberDirectory(path.resolveSibling(name).resolve(path.getFileName()));
  }

  /** The names of the directories with data that was moved aside, the oldest first. */
  public List<String> replacedWithData() throws IOException {
    var names = new TreeSet<String>();
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(path.resolveSibling(""), DataExchange.REPLACED + "*")) {
      for (Path folder : folders) {
        String name = folder.getFileName().toString();
        if (replaced(name).hasSnapshot()) {
          names.add(name);
        }
      }
    }
    return List.copyOf(names);
  }

  /** A server purges when it starts, but it can't be started on a full volume. */
  void purgeIfNearlyFull() throws IOException {
    if (Files.isDirectory(versionDirectory())) {
      FileStore volume = Files.getFileStore(path);
      if (volume.getUsableSpace() < Math.min(NEARLY_FULL_BYTES, volume.getTotalSpace() / 20)) {
        new ZookeeperDataFiles(versionDirectory()).purge();
      }
    }
  }

  /**
   * Makes it the first member of an ensemble whose id is its token. An empty member starts a new
   * epoch too, because a server rejects clients that have seen a higher zxid, as those of a deleted
   * UnitSet have.
   */
  public void bootstrap(ZookeeperVolumeState volumeState, Membership singleMember, Instant now)
      throws IOException {
    new ZookeeperDataFiles(Files.createDirectories(versionDirectory())).beginEpoch(now);
    join(volumeState.token(), singleMember);
  }

  /**
   * Makes it a member of the ensemble, with whatever data it has. The state file is written last,
   * so it is not a member until then.
   */
  public void join(String ensemble, Membership members) throws IOException {
    Directories.deleteAll(Files.createDirectories(path), DYNAMIC);
    Files.deleteIfExists(path.resolve(HOST));
    Directories.write(file(members.version()), members.text("\n"));
    write(ZookeeperVolumeState.member(ensemble));
  }

  /**
   * The host that owns the directory, if that is another host because the volume was copied or
   * moved.
   */
  Optional<String> ownerOtherThan(String host) {
    return read(path.resolve(HOST)).filter(owner -> !owner.equals(host));
  }

  void recordOwner(String host) throws IOException {
    Directories.write(path.resolve(HOST), host);
  }

  private static Optional<String> read(Path file) {
    return Files.exists(file)
        ? Optional.of(FileWork.get("the volume can't be read", () -> Files.readString(file)))
        : Optional.empty();
  }

  /** The latest configuration that the server has stored. */
  public Membership membership() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      long version =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.matches(DYNAMIC + "[0-9a-f]+"))
              .mapToLong(name -> Long.parseLong(name.substring(DYNAMIC.length()), 16))
              .max()
              .orElseThrow(() -> new IOException("%s has no file %s*".formatted(path, DYNAMIC)));
      return Membership.parse(Files.readString(file(version)), version);
    }
  }

  private Path file(long version) {
    return path.resolve(DYNAMIC + Long.toHexString(version));
  }
}
