package io.upm.runtime.plugin.source;

/**
 * Thrown for a permanent problem with a plugin, which only another spec or another archive can fix.
 */
public final class PluginRejectedException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The reason in the Plugin's condition. */
  public enum Reason {
    DIGEST_MISMATCH("DigestMismatch"),
    NOT_SIGNED("NotSigned"),
    SIGNATURE_INVALID("SignatureInvalid"),
    NOT_A_PLUGIN("NotAPlugin"),
    OTHER_PLUGIN("OtherPlugin"),
    OTHER_VERSION("OtherVersion"),
    INCOMPATIBLE("Incompatible"),
    LOAD_FAILED("LoadFailed"),
    NOT_PROVEN("NotProven"),
    TOO_LARGE("TooLarge");

    private final String word;

    Reason(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  private final Reason reason;

  /**
   * @param sentence says what is wrong, with the value and what is allowed
   */
  public PluginRejectedException(Reason reason, String sentence) {
    super(sentence);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  public String sentence() {
    return String.valueOf(getMessage());
  }
}
