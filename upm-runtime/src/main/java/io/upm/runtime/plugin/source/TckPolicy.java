package io.upm.runtime.plugin.source;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The policy for the TCK reports of plugins that Plugin objects install. */
public enum TckPolicy {
  /** If there is a report, it must cover all of the plugin's capabilities. */
  @JsonProperty("IfPresent")
  IF_PRESENT,

  /** There must be a report, and it must cover all of the plugin's capabilities. */
  @JsonProperty("Required")
  REQUIRED
}
