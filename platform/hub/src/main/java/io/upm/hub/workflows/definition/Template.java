package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the references in a workflow's strings, such as {@code ${parameters.name}}. A value that
 * was inserted is never searched for references. It does no I/O.
 */
public final class Template {
  static final int MAX_INSERTED_LENGTH = 512 << 10;

  private static final String PATH = "[A-Za-z][\\w-]*+(?:\\.[\\w-]++)*+";
  private static final Pattern EXPRESSION =
      Pattern.compile(
          "\\s*%1$s(?:\\s*\\?\\?\\s*%1$s)*+(?:\\s*\\?\\?\\s*'[^'?]*')?\\s*".formatted(PATH));

  /** Matches the escape, or a reference with its expression and its closing brace. */
  private static final Pattern TOKEN = Pattern.compile("\\$\\$\\{|\\$\\{([^}]*)(}?)");

  /** Gives the value of an expression, or a missing node. */
  @FunctionalInterface
  public interface Scope {
    JsonNode valueOf(String expression);

    /** Returns a scope in which {@code ${a.b}} is the field b of the field a of an object. */
    static Scope of(JsonNode root) {
      return expression -> evaluate(expression, root);
    }
  }

  private Template() {}

  /**
   * Returns the dotted paths that a value refers to, at any depth.
   *
   * @throws ApiProblem for this field if a reference is malformed
   */
  static List<String> references(String field, JsonNode template) {
    var paths = new ArrayList<String>();
    template.forEach(child -> paths.addAll(references(field, child)));
    Matcher token = TOKEN.matcher(template.isTextual() ? template.asText() : "");
    while (token.find()) {
      if (token.group(1) == null) {
        continue;
      }
      if (token.group(2).isEmpty() || !EXPRESSION.matcher(token.group(1)).matches()) {
        throw ApiProblem.notAllowed(
            field, token.group(), "a reference such as ${parameters.name}, or $${ for the text ${");
      }
      paths.addAll(pathsOf(token.group(1)));
    }
    return paths;
  }

  public static List<String> pathsOf(String expression) {
    return alternatives(expression).stream().filter(one -> !one.startsWith("'")).toList();
  }

  /**
   * Returns a copy with values instead of references, and without the fields and items whose value
   * is absent.
   *
   * @throws ApiProblem if a value within a longer string is absent
   */
  public static JsonNode resolve(JsonNode template, Scope scope) {
    return insert(template, limited(scope));
  }

  /** A short template can refer to a long value thousands of times. */
  private static Scope limited(Scope scope) {
    var inserted = new AtomicLong();
    return expression -> {
      JsonNode value = scope.valueOf(expression);
      if (inserted.addAndGet(textOf(value).length()) > MAX_INSERTED_LENGTH) {
        throw new ApiProblem(
            ApiProblem.Reason.INVALID,
            "The references in one field of the workflow insert more than %d KiB. Refer to smaller values."
                .formatted(MAX_INSERTED_LENGTH >> 10));
      }
      return value;
    };
  }

  private static JsonNode insert(JsonNode template, Scope scope) {
    if (template.isObject()) {
      ObjectNode object = HubJson.object();
      template.forEachEntry((name, value) -> object.set(name, insert(value, scope)));
      return object.removeIf(JsonNode::isMissingNode);
    }
    if (template.isArray()) {
      ArrayNode items = HubJson.MAPPER.createArrayNode();
      template.forEach(item -> items.add(insert(item, scope)));
      return items.removeIf(JsonNode::isMissingNode);
    }
    if (!template.isTextual()) {
      return template;
    }
    Matcher whole = TOKEN.matcher(template.asText());
    return whole.matches() && whole.group(1) != null
        ? scope.valueOf(whole.group(1)).deepCopy()
        : TextNode.valueOf(requiredText(template.asText(), scope));
  }

  /**
   * Returns the text of a request.
   *
   * @throws ApiProblem if a value is absent
   */
  public static String requiredText(String template, Scope scope) {
    Scope limited = limited(scope);
    return replace(
        template,
        expression -> {
          JsonNode value = limited.valueOf(expression);
          if (value.isMissingNode()) {
            throw new ApiProblem(
                ApiProblem.Reason.INVALID,
                "The workflow needs ${%s}, which has no value.".formatted(expression.strip()));
          }
          return textOf(value);
        });
  }

  /** Returns a message, in which an absent value is empty. */
  public static String message(String template, Scope scope) {
    Scope limited = limited(scope);
    return replace(template, expression -> textOf(limited.valueOf(expression))).strip();
  }

  static boolean hasReference(String template) {
    return TOKEN.matcher(template).results().anyMatch(token -> token.group(1) != null);
  }

  static String textOf(JsonNode value) {
    return value.isContainerNode() ? value.toString() : value.asText();
  }

  private static String replace(String template, Function<String, String> values) {
    return TOKEN
        .matcher(template)
        .replaceAll(token ->
            Matcher.quoteReplacement(token.group(1) == null ? "${" : values.apply(token.group(1))));
  }

  private static JsonNode evaluate(String expression, JsonNode root) {
    for (String alternative : alternatives(expression)) {
      JsonNode value =
          alternative.startsWith("'")
              ? TextNode.valueOf(alternative.substring(1, alternative.length() - 1))
              : root.at("/" + alternative.replace('.', '/'));
      if (!value.isMissingNode() && !value.isNull()) {
        return value;
      }
    }
    return MissingNode.getInstance();
  }

  private static List<String> alternatives(String expression) {
    return Pattern.compile("\\?\\?").splitAsStream(expression).map(String::strip).toList();
  }
}
