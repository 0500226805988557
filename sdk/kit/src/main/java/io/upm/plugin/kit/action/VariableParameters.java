package io.upm.plugin.kit.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.action.FormField;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Parameters of the action {@code set-variable}, which changes a running server until its next
 * restart.
 *
 * @param variables values by name; text, numbers or booleans
 * @param key a single name, for callers that don't use {@code variables}
 * @param value the value for {@code key}
 * @param username accepted from such callers and ignored, because the administrator account is used
 */
public record VariableParameters(
    @JsonPropertyDescription("The variables to set, with their values.") @FormField(text = true)
        Map<String, Object> variables,
    @JsonPropertyDescription("Name of a single variable, instead of variables.")
        @FormField(hidden = true)
        @Nullable String key,
    @JsonPropertyDescription("Value of that variable.") @FormField(hidden = true)
        @Nullable Object value,
    @JsonPropertyDescription("Ignored. Variables are always set with the administrator account.")
        @FormField(hidden = true)
        @Nullable String username) {
  /**
   * Returns all values as text, sorted by name. Many YAML parsers read {@code on} and {@code yes}
   * as booleans, so booleans are converted back to the engine's words.
   *
   * @param yes the engine's word for true
   * @param no the engine's word for false
   * @throws io.upm.spi.PluginException of kind USER if there is no variable, or a value is a list
   *     or an object
   */
  public Map<String, String> texts(String yes, String no) {
    var all = new TreeMap<String, Object>(variables);
    if (key != null) {
      all.put(key, value == null ? "" : value);
    }
    if (all.isEmpty()) {
      throw Place.wrong("variables", "", "names and values of variables");
    }
    var texts = new TreeMap<String, String>();
    all.forEach((name, given) ->
        texts.put(
            name,
            switch (given) {
              case Boolean truth -> truth ? yes : no;
              case String text -> text;
              case Number number -> number.toString();
              default ->
                  throw Place.wrong(
                      "variables." + name, given.toString(), "text, a number or a boolean");
            }));
    return texts;
  }
}
