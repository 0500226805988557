package io.upm.testkit.capability;

import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.S3Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The object store that all units of one test share. */
interface TestBucket extends AutoCloseable {
  String ROOT = "s3://%s/".formatted(S3Server.BUCKET);

  String endpoint(EngineBox box);

  ObjectStore open(EngineBox box, StoreLocation location);

  /** Returns the files of the objects below a location, such as that of a backup. */
  List<Path> files(String location) throws IOException;

  @Override
  void close();

  /** A {@link FolderStore} in the container of the first unit. */
  record InFolder(FolderStore store) implements TestBucket {
    /** Nothing listens there, so a plugin that contacts the store by itself reaches no real one. */
    @Override
    public String endpoint(EngineBox box) {
      return "http://127.0.0.1:1";
    }

    @Override
    public ObjectStore open(EngineBox box, StoreLocation location) {
      return store.accessedFrom(box);
    }

    @Override
    public List<Path> files(String location) {
      return store.list(location.substring(ROOT.length())).stream()
          .map(store::file)
          .filter(Files::exists)
          .toList();
    }

    @Override
    public void close() {}
  }

  /** A real server, for an engine that has its own S3 client. */
  record OnServer(S3Server server) implements TestBucket {
    @Override
    public String endpoint(EngineBox box) {
      return server.endpoint(box);
    }

    @Override
    public ObjectStore open(EngineBox box, StoreLocation location) {
      return new S3Store(box, location);
    }

    @Override
    public List<Path> files(String location) throws IOException {
      Path folder = server.file(location, "");
      if (!Files.exists(folder)) {
        return List.of();
      }
      try (Stream<Path> all = Files.walk(folder)) {
        return all.filter(Files::isRegularFile).sorted().toList();
      }
    }

    @Override
    public void close() {
      server.close();
    }
  }
}
