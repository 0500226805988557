package io.upm.operations.bucket;

import io.upm.operations.ViewException;
import java.util.Optional;

/** Tests whether a store's settings and keys give access to its bucket. */
public final class BucketAccess {
  private BucketAccess() {}

  /** Why a folder can't be listed. With {@code certain}, no other client could list it either. */
  public record Obstacle(String message, Optional<Certain> certain) {}

  /** What the object store has called wrong. */
  public enum Certain {
    BUCKET,
    REGION,
    ACCESS_KEY,
    SECRET_KEY
  }

  /** Lists at most one object of the store's folder. */
  public static Optional<Obstacle> findObstacle(BucketReader bucket) {
    try {
      bucket.testListing();
      return Optional.empty();
    } catch (ViewException e) {
      if (e.getCause() instanceof BucketReader.StoreRefusalException refusal) {
        return Optional.of(new Obstacle(String.valueOf(e.getMessage()), certainty(refusal.code)));
      }
      throw e;
    }
  }

  private static Optional<Certain> certainty(String errorCode) {
    return switch (errorCode) {
      case "NoSuchBucket", "ContainerNotFound" -> Optional.of(Certain.BUCKET);
      case BucketReader.WRONG_REGION -> Optional.of(Certain.REGION);
      case "InvalidAccessKeyId" -> Optional.of(Certain.ACCESS_KEY);
      case "SignatureDoesNotMatch", "AuthenticationFailed" -> Optional.of(Certain.SECRET_KEY);
      default -> Optional.empty();
    };
  }
}
