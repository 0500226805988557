package io.upm.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What happens to a database or user in the engine when its Kubernetes object is deleted. */
public enum DeletionPolicy {
  /** It is kept in the engine, unchanged. */
  @JsonProperty("Retain")
  RETAIN,
  /** It is dropped from the engine before the object is removed. */
  @JsonProperty("Delete")
  DELETE
}
