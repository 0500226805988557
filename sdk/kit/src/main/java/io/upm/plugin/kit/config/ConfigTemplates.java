package io.upm.plugin.kit.config;

import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.loader.ClasspathLoader;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;

/**
 * Renders the <a href="https://pebbletemplates.io">Pebble</a> templates of an engine's
 * configuration files. A template may extend another in the same package. Thread-safe.
 *
 * <p>Nothing is escaped, so quote values for the engine before you pass them. A missing value is an
 * error. The same values give the same text on every machine. A plugin that doesn't use this class
 * may exclude Pebble from its zip.
 */
public final class ConfigTemplates {
  private final PebbleEngine engine;

  /**
   * @param anchor a class in the same package as the templates
   */
  public ConfigTemplates(Class<?> anchor) {
    var loader = new ClasspathLoader(anchor.getClassLoader());
    loader.setPrefix(anchor.getPackageName().replace('.', '/') + "/");
    this.engine =
        new PebbleEngine.Builder()
            .loader(loader)
            .autoEscaping(false)
            .strictVariables(true)
            .newLineTrimming(false)
            .defaultLocale(Locale.ROOT)
            .build();
  }

  /**
   * Renders a file.
   *
   * @param template the template's name, such as {@code redis.conf.peb}
   */
  public String render(String template, Map<String, Object> values) {
    var text = new StringWriter();
    try {
      engine.getTemplate(template).evaluate(text, values, Locale.ROOT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
