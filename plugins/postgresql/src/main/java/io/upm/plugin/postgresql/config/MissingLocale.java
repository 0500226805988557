package io.upm.plugin.postgresql.config;

/** Suggests alternatives to a locale that the image's C library lacks. */
public final class MissingLocale {
  private MissingLocale() {}

  /**
   * Returns what is allowed instead of the locale.
   *
   * @param providerField the name of the field that selects the locale provider
   */
  public static String alternatives(String locale, String providerField) {
    String languageTag = locale.replaceFirst("[.@].*", "").replace('_', '-');
    return ("a locale that the image has, such as C.UTF-8 or en_US.utf8. For other languages, use"
            + " ICU: set %s to icu, and locale to a language tag such as %s")
        .formatted(
            providerField, languageTag.matches("[a-z]{2,3}(-[A-Z]{2})?") ? languageTag : "de-DE");
  }
}
