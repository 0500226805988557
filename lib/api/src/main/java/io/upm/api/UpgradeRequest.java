package io.upm.api;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An upgrade to check without changing the spec. Annotations of the UnitSet request it.
 *
 * @param id any text; another one repeats the check
 * @param version the future {@code spec.version}; null if it stays
 * @param image the future {@code spec.image}; null if it stays
 */
public record UpgradeRequest(String id, @Nullable String version, @Nullable String image) {

  public static Optional<UpgradeRequest> of(UnitSet set) {
    Map<String, String> annotations = Lists.copy(set.getMetadata().getAnnotations());
    return Optional.ofNullable(annotations.get(Names.ANNOTATION_CHECK_UPGRADE))
        .map(id ->
            new UpgradeRequest(
                id,
                annotations.get(Names.ANNOTATION_CHECK_VERSION),
                annotations.get(Names.ANNOTATION_CHECK_IMAGE)));
  }

  /**
   * Returns the annotations for a merge patch, in which null removes an earlier request's value.
   */
  public Map<String, @Nullable String> annotations() {
    var annotations = new HashMap<String, @Nullable String>();
    annotations.put(Names.ANNOTATION_CHECK_UPGRADE, id);
    annotations.put(Names.ANNOTATION_CHECK_VERSION, version);
    annotations.put(Names.ANNOTATION_CHECK_IMAGE, image);
    return annotations;
  }
}
