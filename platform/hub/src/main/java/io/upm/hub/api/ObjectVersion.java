package io.upm.hub.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The version of something that users edit. A request that sends it in the header {@code If-Match}
 * is refused once the object has another. The version covers only what users edit, so a login or a
 * new status causes no conflict.
 *
 * @param subject the object in a message, such as {@code User bob}
 * @param etag a digest of the object's identity, and one of its content
 * @param state the editable fields, under the names that the object's item has; null if it is
 *     absent
 */
public record ObjectVersion(String subject, String etag, Supplier<@Nullable JsonNode> state) {
  public static final String HEADER = "If-Match";

  /** The version of an object that doesn't exist. A request with it only creates. */
  public static final String ABSENT = "none";

  private static final int DIGEST_LENGTH = 12;

  public static ObjectVersion absent(String subject) {
    return new ObjectVersion(subject, ABSENT, () -> null);
  }

  /**
   * @param identity differs from that of an earlier object with the same name
   * @param revision changes with each edit; a client with the version could guess its text, so it
   *     must have no secret
   */
  public static ObjectVersion of(
      String subject, String identity, Object revision, Supplier<@Nullable JsonNode> state) {
    return new ObjectVersion(subject, digest(identity) + "-" + digest(revision.toString()), state);
  }

  /** Returns the version of an object whose readers see all that can be edited. */
  public static ObjectVersion ofFields(
      String subject, String identity, Object item, String... editable) {
    ObjectNode state = fieldsOf(item, editable);
    return of(subject, identity, state, () -> state);
  }

  /** Returns some fields of an item. An absent one is null, so that its removal shows. */
  public static ObjectNode fieldsOf(Object item, String... names) {
    JsonNode all = HubJson.MAPPER.valueToTree(item);
    ObjectNode some = HubJson.object();
    Stream.of(names).forEach(name -> some.set(name, all.get(name)));
    return some;
  }

  public static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
        .toString()
        .replace("-", "")
        .substring(0, DIGEST_LENGTH);
  }

  /**
   * Refuses a request that was made for another version. One without a version passes. Outside an
   * audited change, use {@link AuditTrail#requireVersion}.
   */
  public void requireMatch(ApiCall call) {
    call.version()
        .filter(sent -> !sent.equals(etag) && !(sent.equals("*") && !etag.equals(ABSENT)))
        .ifPresent(sent -> {
          throw new ApiProblem(
                  ApiProblem.Reason.STALE,
                  "%s %s, so nothing was changed.".formatted(subject, differenceFrom(sent)))
              .with("etag", etag)
              .with("current", state.get());
        });
  }

  private String differenceFrom(String sent) {
    if (etag.equals(ABSENT)) {
      return "has been deleted";
    }
    if (sent.equals(ABSENT)) {
      return "exists already";
    }
    return sent.startsWith(etag.substring(0, DIGEST_LENGTH))
        ? "has been changed since you read it"
        : "is not the one that you read, but a new one with the same name";
  }
}
