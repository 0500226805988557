package io.upm.api;

/** The variable {@code SSL_MODE} of unit-operator's manifests, which stands for a parameter. */
public final class SslMode {
  public static final String VARIABLE = "SSL_MODE";

  /** The parameter with which an engine refuses clients without TLS. */
  public static final String PARAMETER = "require_tls";

  private SslMode() {}

  /**
   * Whether the variable requires TLS, in any of its usual spellings, and the parameter is omitted.
   */
  public static boolean requiresTls(UnitSetSpec spec) {
    return spec.variable(VARIABLE)
            .filter(mode -> mode.strip().matches("(?i)required?|verify[-_](ca|identity|full)"))
            .isPresent()
        && spec.parameters().keySet().stream()
            .noneMatch(name -> name.strip().replace('-', '_').equalsIgnoreCase(PARAMETER));
  }
}
