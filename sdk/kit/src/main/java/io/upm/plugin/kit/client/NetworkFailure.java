package io.upm.plugin.kit.client;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes network failures, however deeply a client has wrapped them in its own exceptions. */
public final class NetworkFailure {
  /** A chain of causes may be circular. */
  private static final int MAX_DEPTH = 50;

  private NetworkFailure() {}

  /** Returns the failure and its causes, outermost first. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH);
  }

  /**
   * Returns a message about the server, such as "the server does not answer in time", or empty if
   * this is not a network failure. It quotes nothing from the client's message, so it can't leak a
   * secret.
   */
  public static Optional<String> sentence(Throwable failure) {
    return causes(failure)
        .map(cause ->
            switch (cause) {
              case UnknownHostException _ -> "the server's host name can't be resolved";
              case ConnectException _ -> "the server does not accept connections";
              case NoRouteToHostException _ -> "there is no route to the server";
              case SocketTimeoutException _ -> "the server does not answer in time";
              case ReportedCas.ForeignCertificateException _ -> ReportedCas.REFUSED;
              default -> "";
            })
        .filter(sentence -> !sentence.isEmpty())
        .findFirst();
  }

  /** Whether the request timed out. The server may still be running. */
  public static boolean isTimeout(Throwable failure) {
    return causes(failure).anyMatch(SocketTimeoutException.class::isInstance);
  }

  /** Whether the connection was refused: the host answered that nothing listens on the port. */
  public static boolean isRefused(Throwable failure) {
    return causes(failure)
        .anyMatch(cause ->
            cause instanceof ConnectException
                && String.valueOf(cause.getMessage()).contains("refused"));
  }
}
