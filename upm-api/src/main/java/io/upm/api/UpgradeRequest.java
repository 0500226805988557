package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@link Names#ANNOTATION_CHECK_UPGRADE}: an upgrade to check without changing the
 * spec.
 *
 * @param id any text; another one repeats the check
 * @param image the future {@code spec.image}; null if it stays
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UpgradeRequest(
    @Nullable String id, @Nullable String version, @Nullable String image) {}
