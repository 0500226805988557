package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.PeerVerification;
import io.upm.spi.instance.Instance;
import java.util.Optional;
import java.util.regex.Pattern;

/** The options in {@code primary_conninfo} with which a standby verifies its primary. */
public final class VerifiedConninfo {
  private static final String PREFIX = " sslmode=verify-ca sslrootcert=";
  private static final Pattern OPTIONS =
      Pattern.compile(PREFIX + "\\S+" + Pattern.quote(PeerVerification.CA_FILE_SUFFIX));

  private VerifiedConninfo() {}

  /** Returns the options to append. libpq rereads the file for each connection. */
  public static String options(Optional<String> caFile) {
    return caFile.map(file -> PREFIX + file).orElse("");
  }

  /** Returns the options with which a program of this unit verifies what the login verifies. */
  public static String options(PostgresLogin peer, Instance instance) {
    return options(PeerVerification.caFile(instance).filter(_ -> peer.cas().isPresent()));
  }

  public static boolean isIn(String text) {
    return OPTIONS.matcher(text).find();
  }

  public static String removeFrom(String text) {
    return OPTIONS.matcher(text).replaceAll("");
  }
}
