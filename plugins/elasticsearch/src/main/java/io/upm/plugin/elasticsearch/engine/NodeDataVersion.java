package io.upm.plugin.elasticsearch.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.engine.EngineVersion;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the {@code spec.version} that has last claimed a node's data. No older server starts on
 * them.
 *
 * <p>A server claims the data early in its start, after it has checked the indices, by storing its
 * version with the cluster state. {@link VolumeState} shows that only once the node has joined. So
 * each start records the server's stamp on the data, and a different stamp means that this start
 * has claimed them. The stamp itself isn't reported, because an image may be newer than it claims.
 */
record NodeDataVersion(NodeFiles files) {
  private static final String FILE = "last-start.json";

  /** The key in the user data of a Lucene commit, the length of its value, and the value. */
  private static final Pattern NODE_VERSION = Pattern.compile("(?s)node_version.(\\d+)");

  Optional<EngineVersion> read() {
    Map<String, String> start = FlatFile.read(files.state(FILE));
    boolean isClaimed = !start.isEmpty() && !stamp().equals(start.get("stamp"));
    return Stream.of(
            VolumeState.read(files.instance()).map(VolumeState::version).orElse(""),
            start.getOrDefault(isClaimed ? "version" : "previous", ""))
        .flatMap(text -> EngineVersion.tryParse(text).stream())
        .max(Comparator.naturalOrder());
  }

  /** Must be called before the server starts. */
  void recordStart() {
    FlatFile.write(
        files.state(FILE),
        Map.of(
            "version", files.instance().version().toString(),
            "previous", read().map(EngineVersion::toString).orElse(""),
            "stamp", stamp()));
  }

  /** Elasticsearch 8 first moves the data out of {@code nodes/0}, which changes the stamp too. */
  private String stamp() {
    var stamps = new TreeSet<String>();
    for (String folder : List.of("_state", "nodes/0/_state")) {
      Path state = files.data().resolve(folder);
      if (Files.isDirectory(state)) {
        stamps.add(folder + FileWork.get("The node's state can't be read", () -> writers(state)));
      }
    }
    return String.join(",", stamps);
  }

  private static TreeSet<String> writers(Path state) throws IOException {
    var writers = new TreeSet<String>();
    try (DirectoryStream<Path> commits = Files.newDirectoryStream(state, "segments_*")) {
      for (Path commit : commits) {
        Matcher version = NODE_VERSION.matcher(new String(Files.readAllBytes(commit), ISO_8859_1));
        if (version.find()) {
          writers.add(version.group(1));
        }
      }
    } catch (NoSuchFileException e) {
      // The running server has just replaced that commit.
      return Files.isDirectory(state) ? writers(state) : writers;
    }
    return writers;
  }
}
