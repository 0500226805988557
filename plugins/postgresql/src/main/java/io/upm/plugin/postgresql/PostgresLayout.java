package io.upm.plugin.postgresql;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The locations of a server's files. The data directory, including its WAL, is one folder of the
 * volume. So new data can be prepared next to it and replace it with a rename.
 */
public record PostgresLayout(Layout layout) {
  /** The file name of the rendered configuration. */
  public static final String MAIN = "postgresql.conf";

  public static PostgresLayout of(Instance instance) {
    return new PostgresLayout(instance.layout());
  }

  /**
   * PGDATA. The {@code postgresql.conf} in it is read only by temporary servers that UPM runs
   * without clients.
   */
  public Path data() {
    return layout.data().resolve("data");
  }

  /** The marker file that exists while a rewind changes the data. */
  public Path rewindMarker() {
    return layout.data().resolve("rewinding");
  }

  public DataExchange exchange() {
    return new DataExchange(data());
  }

  /** Returns the major version that wrote the data, or empty if there is no data. */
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
   * Files {@code NAME.conf} in this folder are read last, and only {@code ALTER SYSTEM} overrides
   * them. They outlive the Pod and the data directory, and are not part of a clone or backup.
   */
  public Path settings() {
    return layout.data().resolve("settings.d");
  }

  /**
   * The file with the settings that were changed while the server runs. It is reset at each start.
   */
  public Path liveSettings() {
    return layout.run().resolve("live.conf");
  }

  /** The file with the settings that are derived from the volume's size and the certificate. */
  public Path derivedSettings() {
    return layout.run().resolve("found.conf");
  }

  /**
   * The file with the standbys that consumers of logical slots wait for. It is reset at each start.
   */
  public Path synchronizedStandbySlots() {
    return layout.run().resolve("slots.conf");
  }

  /** The settings of a unit that follows another cluster. The file exists only while it does. */
  public Path standbySettings() {
    return settings().resolve("upm-standby.conf");
  }

  /** The public CAs, with which an import verifies its source. */
  public Path publicCas() {
    return settings().resolve("public-cas.crt");
  }

  public Path hba() {
    return layout.run().resolve("pg_hba.conf");
  }

  /** The accounts' passwords for any host, as {@code passfile} of a connection string. */
  public Path passfile() {
    return layout.run().resolve("pgpass");
  }

  /** The folder of the Unix socket. */
  public Path sockets() {
    return layout.run();
  }
}
