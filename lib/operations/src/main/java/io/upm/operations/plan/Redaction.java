package io.upm.operations.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.api.Names;
import io.upm.operations.status.LogLine;
import io.upm.records.log.LogLiterals;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes secrets from objects and text. It uses four overlapping rules, so that one catches what
 * another misses: known values of Secrets, fields with secret-like names, assignments to such names
 * in text, and private keys.
 */
public final class Redaction {
  /** Stands in for what was removed. */
  public static final String MASK = LogLiterals.MASK;

  /** Shorter values would match ordinary words. */
  private static final int MIN_SECRET_LENGTH = 6;

  private static final String SECRET_WORDS =
      "passw|pwd|passphrase|secret|token|credential|api[-_]?key|access[-_]?key|private[-_]?key";

  private static final Pattern SECRET_FIELD_NAME =
      Pattern.compile(".*(?:" + SECRET_WORDS + ").*", Pattern.CASE_INSENSITIVE);

  /** Matches names of fields that only refer to a secret. */
  private static final Pattern REFERENCE =
      Pattern.compile(".*(?:Name|Path|Ref|Namespace|Policy)", Pattern.CASE_INSENSITIVE);

  /**
   * A string, which may be cut off. A backslash may or may not escape, so it hides the rest of the
   * line. So does an opening quote that is itself escaped, as in JSON or a configuration file.
   */
  private static final String QUOTED =
      "(?:(?:E|U&)?(?:''.*|\\\\++['\"].*|(?:'[^'\\\\]*+')++(?!')|'[^']*+'.*|'.*)|\"(?:[^\"\\\\]++|\\\\.)*+\"|\".*|\\$\\w*\\$.*)";

  /** A parameter's reference to a key of a Secret is no secret itself. */
  private static final String NO_REFERENCE = "(?!['\"\\\\]*+\\$\\{secret:)";

  /** White space, also as an escape sequence. */
  private static final String BLANK = "(?:\\s|\\\\++[nrt])";

  /** YES and NO are excluded, because engines log whether a password was used. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "([\"']?(?<![\\w.-])(?<!\\$\\{)(?=[\\w.-]*?(?:password|passwd|pwd|passphrase|token|secret))[\\w.-]*+[\"']?\\s*[=:]\\s*)"
              + NO_REFERENCE
              + "(?!(?:YES|NO)\\b)("
              + QUOTED
              + "|[^\\s,;}\"']+)",
          Pattern.CASE_INSENSITIVE);

  /** Matches what precedes a password in SQL, and the password. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "((?:\\b|(?<=\\\\[nrt]))(?:PASSWORD(?: +FOR +\\S+ *=| *\\()?|IDENTIFIED(?: +WITH +\\S+?)? +(?:BY|AS)) *)"
                  .replaceAll(" ([+*])", Matcher.quoteReplacement(BLANK) + "$1+")
              + "(?<=[\\s=(]|\\\\[nrt])"
              + NO_REFERENCE
              + "(?:0x\\p{XDigit}+|"
              + QUOTED
              + ")(?:\\s+REPLACE\\s+"
              + QUOTED
              + ")?",
          Pattern.CASE_INSENSITIVE);

  /**
   * Matches a script's variable, which is the usual way to name a password before its statement.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(\\\\set\\s+\\w+\\s+|SET\\s+@\\w+\\s*:?=\\s*)" + NO_REFERENCE + QUOTED,
          Pattern.CASE_INSENSITIVE);

  /**
   * Matches the secret options of a host-based access rule, whose values may have any character.
   */
  private static final Pattern ACCESS_RULE_OPTION =
      Pattern.compile(
          "((?:ldapbindpasswd|radiussecrets)=)"
              + NO_REFERENCE
              + "(?:(?<=\"ldapbindpasswd=|\"radiussecrets=)[^\"\\n]*+|(?:\"[^\"\\n]*+\"?|,[ \\t]*+|[^\\s\",]++)++)");

  /** Matches commands whose remaining words have a password, unquoted. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "((?:\\b(?i:requirepass|masterauth|primaryauth|ACL\\s+SETUSER\\s+\\S+|addauth\\s+digest)|\\bAUTH2?(?! +(?:failed|<|command)))[ \\t]+"
              + "|\\s(?:-u|--user)[ =]['\"]?[\\w.@-]+:).+");

  /** Matches where a log quotes a mistyped statement, whose password follows no keyword. */
  private static final Pattern MISTYPED =
      Pattern.compile(
          "(\\b(?:ALTER|CREATE)\\s+(?:ROLE|USER)\\s+\\S+\\s|\\bat or near\\s|^[ \\t\\f]*+(?=E?'|\\$)).+",
          Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

  /** It ends at the next key, so that many unfinished ones don't take quadratic time. */
  private static final Pattern PRIVATE_KEY =
      Pattern.compile(
          "-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|(?=-----BEGIN ))",
          Pattern.DOTALL);

  /** Matches credentials in a URL. */
  private static final Pattern URL_CREDENTIALS =
      Pattern.compile("(\\b\\w+://[^\\s:/@]+:)([^\\s/@]+)(@)");

  private static final JsonMapper JSON = new JsonMapper();

  /** Sorted longest first, so that no value is only partly masked. */
  private final List<String> values;

  /**
   * @param secrets the decoded values of Secrets
   */
  public Redaction(Collection<String> secrets) {
    var known = new TreeSet<String>();
    for (String secret : secrets) {
      for (String value : List.of(secret, secret.strip())) {
        if (value.length() >= MIN_SECRET_LENGTH && !value.contains("-----BEGIN CERTIFICATE")) {
          known.add(value);
          known.add(base64(value));
          known.add(TextNode.valueOf(value).toString().replaceAll("^\"|\"$", ""));
        }
      }
    }
    values = new ArrayList<>(known);
    values.sort(Comparator.comparing(String::length).reversed());
  }

  /** Like {@link #text}, for a line of an engine's log. */
  public String logLine(String line) {
    return MISTYPED.matcher(text(line)).replaceAll("$1" + MASK);
  }

  /**
   * Applies {@link #logLine} to each entry of a Pod's log. An indented line continues an entry,
   * unless that is JSON.
   */
  public String log(String log) {
    // A private key or a Secret's value can span entries.
    return text(
        Stream.of(log.split("\n(?![ \t])|(?<=})\n", -1))
            .map(entry -> LogLine.replaceText(entry, this::logLine))
            .collect(Collectors.joining("\n")));
  }

  /** Returns the text with secrets masked. */
  public String text(String text) {
    String redacted = PRIVATE_KEY.matcher(text).replaceAll(MASK);
    redacted = STATEMENT.matcher(redacted).replaceAll("$1" + MASK);
    redacted = VARIABLE.matcher(redacted).replaceAll("$1" + MASK);
    redacted = ACCESS_RULE_OPTION.matcher(redacted).replaceAll("$1" + MASK);
    redacted = COMMAND.matcher(redacted).replaceAll("$1" + MASK);
    redacted = ASSIGNMENT.matcher(redacted).replaceAll("$1" + MASK);
    redacted = URL_CREDENTIALS.matcher(redacted).replaceAll("$1" + MASK + "$3");
    for (String value : values) {
      redacted = redacted.replace(value, MASK);
    }
    return redacted;
  }

  /**
   * Returns a copy of the object with secrets masked, and without managed fields and the last
   * applied configuration.
   */
  public JsonNode object(JsonNode object) {
    JsonNode copy = object.deepCopy();
    if (copy instanceof ObjectNode fields) {
      if (fields.path("metadata") instanceof ObjectNode metadata) {
        metadata.remove("managedFields");
        if (metadata.path("annotations") instanceof ObjectNode annotations) {
          annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
          annotations.remove(Names.ANNOTATION_PREVIOUS_TEMPLATE);
        }
      }
      if ("Secret".equals(fields.path("kind").asText())) {
        mask(fields.path("data"));
        mask(fields.path("stringData"));
        return fields;
      }
      return redactTree(fields);
    }
    return redactTree(copy);
  }

  /**
   * Returns a copy of a manifest or patch in which only the secrets within the values of parameters
   * are masked, such as the passwords of a script. The rest can still be applied.
   */
  public static JsonNode inParameters(JsonNode object) {
    JsonNode copy = object.deepCopy();
    copy.findValues("parameters").forEach(Redaction::maskParameters);
    return copy;
  }

  private static void maskParameters(JsonNode parameters) {
    for (Map.Entry<String, JsonNode> parameter : parameters.properties()) {
      if (parameter.getValue().isTextual()) {
        parameter.setValue(TextNode.valueOf(inValue(parameter.getValue().textValue())));
      }
    }
  }

  /** Masks the secrets within the value of a parameter. */
  public static String inValue(String value) {
    return new Redaction(List.of()).text(ScriptValues.mask(value));
  }

  private static void mask(JsonNode data) {
    if (data instanceof ObjectNode fields) {
      fields.properties().forEach(entry -> entry.setValue(TextNode.valueOf(MASK)));
    }
  }

  private JsonNode redactTree(JsonNode node) {
    return switch (node) {
      case ObjectNode fields -> redactFields(fields);
      case ArrayNode items -> {
        for (int i = 0; i < items.size(); i++) {
          items.set(i, redactTree(items.get(i)));
        }
        yield items;
      }
      case TextNode text -> TextNode.valueOf(redactString(text.textValue()));
      default -> node;
    };
  }

  private JsonNode redactFields(ObjectNode fields) {
    maskParameters(fields.path("parameters"));
    boolean secretVariable =
        fields.path("value").isTextual()
            && SECRET_FIELD_NAME.matcher(fields.path("name").asText()).matches();
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      String name = field.getKey();
      boolean secret = (secretVariable && name.equals("value")) || isSecret(name);
      boolean value = field.getValue().isTextual() || field.getValue().isNumber();
      field.setValue(secret && value ? TextNode.valueOf(MASK) : redactTree(field.getValue()));
    }
    return fields;
  }

  /** A string may itself contain JSON, as in a ConfigMap. */
  private String redactString(String text) {
    String start = text.stripLeading();
    if (start.startsWith("{") || start.startsWith("[")) {
      try {
        JsonNode inner = JSON.readTree(text);
        if (inner.isContainerNode()) {
          return redactTree(inner).toString();
        }
      } catch (JsonProcessingException e) {
        return text(text);
      }
    }
    return text(text);
  }

  private static String base64(String value) {
    return Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Whether a name suggests that its value is secret. */
  public static boolean isSecret(String name) {
    return SECRET_FIELD_NAME.matcher(name).matches() && !REFERENCE.matcher(name).matches();
  }
}
