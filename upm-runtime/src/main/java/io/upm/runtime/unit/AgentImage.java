package io.upm.runtime.unit;

import io.upm.runtime.kube.CanonicalJson;

/**
 * The image that agents are installed from.
 *
 * @param reference the image for the agents of new Pods
 * @param inPlace whether the agents of existing Pods are upgraded too, while their engines keep
 *     running
 * @param architecture the only node architecture that this image or the engine images support;
 *     empty if there are images for all nodes
 */
public record AgentImage(String reference, boolean inPlace, String architecture) {
  private static final int LENGTH = 12;

  /** Creates an image that runs on all architectures. */
  public AgentImage(String reference, boolean inPlace) {
    this(reference, inPlace, "");
  }

  /**
   * Returns the id of the agent installation (tree) from an image, in lower-case letters and
   * digits.
   */
  static String installationId(String reference) {
    return CanonicalJson.hash(reference).substring(0, LENGTH);
  }

  String installationId() {
    return installationId(reference);
  }
}
