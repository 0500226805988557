package io.upm.plugin.kit.proxy;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CAs with which a proxy verifies its database, on the proxy's data volume. They come from the
 * runtime, because the proxy's own certificate may have another CA.
 */
public record BackendCaFile(Instance instance) {
  /** The name of the health fact, and of the control request, for the stored CAs' id. */
  static final String ID = "backendCa";

  /** The control request with the CAs to store, as {@link ReportedCas#encode} returns them. */
  static final String CAS = "backendCas";

  private static final String NONE = "none";
  private static final String FAILURE = "The database's CA can't be read or stored";

  static String idOf(String cas) {
    return cas.isEmpty()
        ? NONE
        : UUID.nameUUIDFromBytes(cas.getBytes(StandardCharsets.US_ASCII)).toString();
  }

  /**
   * Returns the PEM file, or empty if the database isn't verified. Its name changes with its
   * content, so that a proxy reloads it.
   */
  public Optional<Path> path() {
    return Optional.of(storedId()).filter(id -> !id.equals(NONE)).map(this::pemFile);
  }

  /** Whether a setting names the current {@link #path} or a previous one. */
  public boolean isNamedBy(String setting) {
    return setting.startsWith(directory() + "/");
  }

  /** Reports which CAs are stored. */
  public Health addFact(Health health) {
    return health.withFact(ID, storedId());
  }

  /** Whether a control request is for {@link #handle}. */
  public static boolean handles(Map<String, String> request) {
    return request.containsKey(ID) || request.containsKey(CAS);
  }

  /** Stores the request's CAs, if it has any, and returns the response. */
  public Map<String, String> handle(Map<String, String> request) {
    String cas = request.get(CAS);
    if (cas != null) {
      FileWork.run(FAILURE, () -> store(cas));
    }
    return Map.of(ID, storedId());
  }

  /** Previous files stay, because the proxy reads them until it has reloaded. */
  private void store(String cas) throws IOException {
    if (!cas.isEmpty()) {
      OwnerOnly.update(
          pemFile(idOf(cas)),
          Stream.of(cas.split(",", -1))
              .map(ca -> ca.replaceAll(".{1,64}", "$0\n"))
              .map("-----BEGIN CERTIFICATE-----\n%s-----END CERTIFICATE-----\n"::formatted)
              .collect(Collectors.joining()));
    }
    OwnerOnly.update(idFile(), idOf(cas));
  }

  private String storedId() {
    return Files.exists(idFile()) ? FileWork.get(FAILURE, () -> Files.readString(idFile())) : NONE;
  }

  private Path pemFile(String id) {
    return directory().resolve(id + ".crt");
  }

  private Path idFile() {
    return directory().resolve("current");
  }

  private Path directory() {
    return instance.layout().data().resolve("backend-ca");
  }
}
