package io.upm.runtime.validation;

import java.util.regex.Pattern;

/** Validates keys of labels and annotations. */
final class LabelKeys {
  /** The requirement, for problem messages. */
  static final String ALLOWED =
      "use an optional DNS prefix with \"/\", then at most 63 letters, digits,"
          + " \"-\", \"_\" and \".\"";

  private static final Pattern KEY =
      Pattern.compile(
          "([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?");

  private LabelKeys() {}

  static boolean isValid(String key) {
    return KEY.matcher(key).matches();
  }
}
