package io.upm.cli.text;

/** Whether output is coloured, which it is only on a terminal. */
public enum Style {
  PLAIN,
  COLOUR;

  private static final String ESCAPE = "\u001B[";

  /** Honours the conventional variable {@code NO_COLOR}. */
  static Style of(boolean terminal, boolean noColor) {
    return terminal && !noColor ? COLOUR : PLAIN;
  }

  /** Returns the style for this process's standard output. */
  public static Style detect() {
    var console = System.console();
    return of(console != null && console.isTerminal(), System.getenv().containsKey("NO_COLOR"));
  }

  String good(String text) {
    return paint("32", text);
  }

  String bad(String text) {
    return paint("31", text);
  }

  String bold(String text) {
    return paint("1", text);
  }

  private String paint(String code, String text) {
    return this == PLAIN ? text : ESCAPE + code + "m" + text + ESCAPE + "0m";
  }
}
