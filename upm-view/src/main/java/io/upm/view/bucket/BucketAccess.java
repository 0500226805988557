package io.upm.view.bucket;

import io.upm.api.BackupStoreSpec;
import java.net.http.HttpResponse;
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
    BackupStoreSpec store = bucket.store();
    String prefix = store.keyPrefix();
    String query =
        store.usesAzure() ? "comp=list&maxresults=1&restype=container" : "list-type=2&max-keys=1";
    HttpResponse<byte[]> response =
        bucket.send(
            "GET",
            "?" + query + (prefix.isEmpty() ? "" : "&prefix=" + RequestSigner.escape(prefix)));
    String rootElement = store.usesAzure() ? "EnumerationResults" : "ListBucketResult";
    if (BucketReader.listing(response, rootElement).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new Obstacle(
            String.valueOf(bucket.refusal(prefix, response).getMessage()),
            switch (BucketReader.errorCode(response)) {
              case "NoSuchBucket", "ContainerNotFound" -> Optional.of(Certain.BUCKET);
              case BucketReader.WRONG_REGION -> Optional.of(Certain.REGION);
              case "InvalidAccessKeyId" -> Optional.of(Certain.ACCESS_KEY);
              case "SignatureDoesNotMatch", "AuthenticationFailed" ->
                  Optional.of(Certain.SECRET_KEY);
              default -> Optional.empty();
            }));
  }
}
