package io.upm.runtime.engine;

/** Normalizes image names. */
final class ImageName {
  private static final String HUB = "docker.io/";

  private ImageName() {}

  /**
   * Prefixes Docker Hub to a name without a registry. Docker and containerd assume Docker Hub, but
   * CRI-O rejects such a name as ambiguous if it knows several registries.
   */
  static String fullyQualified(String image) {
    int slash = image.indexOf('/');
    if (slash < 0) {
      return image.isEmpty() ? image : HUB + "library/" + image;
    }
    String first = image.substring(0, slash);
    boolean registry = first.contains(".") || first.contains(":") || first.equals("localhost");
    return registry ? image : HUB + image;
  }
}
