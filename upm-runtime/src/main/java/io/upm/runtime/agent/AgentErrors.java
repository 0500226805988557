package io.upm.runtime.agent;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Turns failures of gRPC calls into messages for users. */
final class AgentErrors {
  private AgentErrors() {}

  static String of(Throwable failure) {
    if (failure instanceof StatusException e) {
      return of(e.getStatus());
    }
    if (failure instanceof StatusRuntimeException e) {
      return of(e.getStatus());
    }
    return messageOf(failure);
  }

  private static String of(Status status) {
    Throwable cause = findConnectionError(status.getCause());
    if (cause instanceof SSLException) {
      String reason = messageOf(rootCause(cause));
      // A handshake timeout on a busy node is not a certificate problem.
      return (reason.contains("timed out")
              ? "it does not answer in time ("
              : "its certificate was not accepted (")
          + reason
          + ")";
    }
    if (cause instanceof ConnectException) {
      // Netty appends the address, which every message about an agent already contains.
      return "it can't be reached (" + messageOf(cause).replaceFirst(": .*", "") + ")";
    }
    String description = status.getDescription();
    String code = status.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return description == null || description.isEmpty() ? code : description + " (" + code + ")";
  }

  /** Returns the first cause that is a TLS or connection error. */
  private static @Nullable Throwable findConnectionError(@Nullable Throwable cause) {
    for (Throwable one = cause; one != null; one = one.getCause()) {
      if (one instanceof SSLException || one instanceof ConnectException) {
        return one;
      }
    }
    return null;
  }

  private static Throwable rootCause(Throwable failure) {
    Throwable one = failure;
    while (one.getCause() != null) {
      one = one.getCause();
    }
    return one;
  }

  private static String messageOf(Throwable failure) {
    String message = failure.getMessage();
    return message == null || message.isEmpty() ? failure.getClass().getSimpleName() : message;
  }
}
