package io.upm.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The fields that are common to the kinds that declare something inside an engine. */
public sealed interface ProvisionSpec permits DatabaseSpec, DatabaseUserSpec {
  /** The time between a deletion and its drop, in which another object can take over. */
  Duration DROP_DELAY = Duration.ofSeconds(30);

  /** Name of the UnitSet, in the same namespace. */
  String unitSet();

  /** The name in the engine; null to use the object's name. */
  @Nullable String name();

  /** The deletion policy; null means {@link DeletionPolicy#RETAIN}. */
  @Nullable DeletionPolicy deletionPolicy();

  /** Whether it is dropped from the engine when its object is deleted. */
  default boolean dropsOnDelete() {
    return deletionPolicy() == DeletionPolicy.DELETE;
  }
}
