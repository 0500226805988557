package io.upm.runtime.validation;

import java.util.regex.Pattern;

/** Validates names of Kubernetes objects. */
final class ObjectNames {
  /** The requirement, for problem messages. */
  static final String ALLOWED = "use at most 253 lower-case letters, digits, dashes and dots";

  private static final Pattern NAME =
      Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
  private static final int MAX_LENGTH = 253;

  private ObjectNames() {}

  static boolean isValid(String name) {
    return name.length() <= MAX_LENGTH && NAME.matcher(name).matches();
  }
}
