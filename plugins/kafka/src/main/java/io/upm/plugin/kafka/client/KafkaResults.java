package io.upm.plugin.kafka.client;

import io.upm.spi.PluginException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.ReassignmentInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Waits for the admin client's results, and decides which of Kafka's errors a retry can fix. The
 * client ends each call at its timeout.
 */
public final class KafkaResults {
  private KafkaResults() {}

  /** Returns the result, or throws a {@link PluginException} whose cause is Kafka's error. */
  public static <T> T await(KafkaFuture<T> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw toException(e.getCause() == null ? e : e.getCause());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Returns false if the call has failed with the tolerated error, and throws for any other. */
  public static boolean awaitTolerating(
      KafkaFuture<?> result, Class<? extends KafkaException> tolerated) {
    Optional<Throwable> failure = awaitFailure(result);
    if (failure.isPresent() && !tolerated.isInstance(failure.get())) {
      throw toException(failure.get());
    }
    return failure.isEmpty();
  }

  /** Returns empty if the call has failed for any reason. */
  public static <T> Optional<T> awaitIfAvailable(KafkaFuture<T> result) {
    return awaitFailure(result).isPresent() ? Optional.empty() : Optional.of(await(result));
  }

  /** Returns the call's error, or empty if it has succeeded. */
  public static Optional<Throwable> awaitFailure(KafkaFuture<?> result) {
    try {
      result.get();
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(e.getCause() == null ? e : e.getCause());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Converts an error that a node or the admin client has reported. */
  public static PluginException toException(Throwable error) {
    if (!(error instanceof ApiException)
        || error instanceof TimeoutException
        || error instanceof SslAuthenticationException) {
      return PluginException.retryable("the request to Kafka failed: " + error.getMessage(), error);
    }
    String message = "Kafka returned an error: " + error.getMessage();
    return switch (error) {
      // A topic may exist because the client has repeated a request whose response was lost.
      case RetriableException _,
          AuthenticationException _,
          InvalidReplicationFactorException _,
          ReassignmentInProgressException _,
          TopicExistsException _ ->
          PluginException.retryable(message, error);
      default -> PluginException.user(message, error);
    };
  }

  private static PluginException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return PluginException.retryable("the request to Kafka was interrupted", cause);
  }
}
