package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A persistent volume of each unit. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StorageSpec(
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Name of the volume, such as data or log; the engine's reference page lists them.")
        String name,
    @Pattern("^/.*")
        @Size(min = 2, max = 255)
        @JsonPropertyDescription(
            "Absolute path in the engine's container. Defaults to /<NAME>_MOUNT, such as /DATA_MOUNT.")
        String mountPath,
    @Required
        @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "Size, such as 10Gi. It can be increased if the storage class allows that,"
                + " and decreased only with storagePolicy.allowReplacement.")
        String size,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Storage class. Defaults to the cluster's default class. It can't be"
                + " changed once a volume exists, except with storagePolicy.allowReplacement.")
        @Nullable String storageClassName) {
  public StorageSpec {
    mountPath =
        Objects.requireNonNullElse(
            mountPath, VolumeNames.defaultMountPath(Objects.toString(name, "")));
  }
}
