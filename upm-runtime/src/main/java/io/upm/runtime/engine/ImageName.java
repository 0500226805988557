package io.upm.runtime.engine;

/** Normalizes image names. */
public final class ImageName {
  private static final String HUB = "docker.io/";

  private ImageName() {}

  /**
   * Prefixes Docker Hub to a name without a registry. Docker and containerd assume Docker Hub, but
   * CRI-O rejects such a name as ambiguous if it knows several registries.
   */
  public static String fullyQualified(String image) {
    int slash = image.indexOf('/');
    if (slash < 0) {
      return image.isEmpty() ? image : HUB + "library/" + image;
    }
    String first = image.substring(0, slash);
    boolean registry = first.contains(".") || first.contains(":") || first.equals("localhost");
    return registry ? image : HUB + image;
  }

  /** Whether two names are equal, except that one may omit Docker Hub. */
  public static boolean isSame(String one, String other) {
    return fullyQualified(one).equals(fullyQualified(other));
  }
}
