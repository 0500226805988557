package io.upm.plugin.postgresql;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a server's files are. The data directory is one folder of the volume, with its WAL, so that
 * other data are made beside it and take its place by a rename.
 */
public record PostgresLayout(Layout layout) {
  /** Name of the rendered configuration. */
  public static final String MAIN = "postgresql.conf";

  public static PostgresLayout of(Instance instance) {
    return new PostgresLayout(instance.layout());
  }

  /** PGDATA. The {@code postgresql.conf} in it is read only by servers that UPM runs in private. */
  public Path data() {
    return layout.data().resolve("data");
  }

  /** The note that is there while a rewind changes the data. */
  public Path rewinding() {
    return layout.data().resolve("rewinding");
  }

  public DataExchange exchange() {
    return new DataExchange(data());
  }

  /** The series that wrote the data; empty when there are none. */
  public Optional<Integer> dataMajor() {
    Path file = data().resolve("PG_VERSION");
    return Optional.of(file)
        .filter(Files::exists)
        .map(_ -> FileWork.get("the data's version can't be read", () -> Files.readString(file)))
        .map(text -> Integer.valueOf(text.strip()));
  }

  public Path configuration() {
    return layout.config().resolve(MAIN);
  }

  /**
   * Files {@code NAME.conf} in it are read last, and only {@code ALTER SYSTEM} overrules them. They
   * outlive the Pod and the data directory, and no copy of the data has them.
   */
  public Path settings() {
    return layout.data().resolve("settings.d");
  }

  /** Values that the server was given while it runs; gone at its next start. */
  public Path liveSettings() {
    return layout.run().resolve("live.conf");
  }

  /** Settings that depend on what is found at the start: the volume's size, the certificate. */
  public Path foundSettings() {
    return layout.run().resolve("found.conf");
  }

  /** The standbys that readers of logical slots wait for; gone at the server's next start. */
  public Path awaitedSlots() {
    return layout.run().resolve("slots.conf");
  }

  public Path hba() {
    return layout.run().resolve("pg_hba.conf");
  }

  /** The accounts' passwords for any host, as {@code passfile} of a connection string. */
  public Path passfile() {
    return layout.run().resolve("pgpass");
  }

  /** Folder of the Unix socket. */
  public Path sockets() {
    return layout.run();
  }
}
