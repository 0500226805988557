package io.upm.cli.hub;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The program that opens a page in the user's browser. */
record DesktopBrowser(String program) {

  /** Returns nothing when a script runs the command. */
  static Optional<DesktopBrowser> find() {
    var console = System.console();
    return console != null && console.isTerminal()
        ? of(System.getProperty("os.name", ""), System.getenv())
        : Optional.empty();
  }

  static Optional<DesktopBrowser> of(String operatingSystem, Map<String, String> environment) {
    if (operatingSystem.startsWith("Mac")) {
      return Optional.of(new DesktopBrowser("open"));
    }
    boolean hasDesktop =
        !environment.getOrDefault("DISPLAY", "").isEmpty()
            || !environment.getOrDefault("WAYLAND_DISPLAY", "").isEmpty();
    return hasDesktop ? Optional.of(new DesktopBrowser("xdg-open")) : Optional.empty();
  }

  /**
   * Other users can see a program's arguments, so the browser gets a file that only this user can
   * read, and that redirects to the link. The file stays, because the browser may read it after
   * this command has ended.
   */
  void open(String link) throws IOException {
    Path page = Files.createTempFile("upm-hub-", ".html");
    try {
      String attribute = link.replace("&", "&amp;").replace("\"", "&quot;");
      Files.writeString(
          page,
          "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=%s\">\n"
              .formatted(attribute));
      new ProcessBuilder(program, page.toString())
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      Files.delete(page);
      throw e;
    }
  }
}
