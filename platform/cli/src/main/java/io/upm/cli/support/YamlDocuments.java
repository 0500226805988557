package io.upm.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses the documents of one file, and reports mistakes with their position. As with kubectl, the
 * syntax is YAML 1.1 or JSON.
 */
public final class YamlDocuments {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  /** Aliases can expand a short file without bounds. No API server stores an object with more. */
  private static final int MAX_VALUES = 1_000_000;

  /** The parser allows 50 levels without aliases. */
  private static final int MAX_DEPTH = 100;

  private final String file;
  private final String text;
  private final int exitCode;

  /** One document, and where it is in the file. */
  public final class Document {
    private final JsonNode value;
    private final int firstLine;
    private final int lastLine;

    private Document(JsonNode value, int firstLine, int lastLine) {
      this.value = value;
      this.firstLine = firstLine;
      this.lastLine = lastLine;
    }

    public JsonNode value() {
      return value;
    }

    /** Returns the file, and the line at which the document starts. */
    public String place() {
      return "%s, line %d".formatted(file, firstLine + 1);
    }

    /** Reports a missing field, or the invisible character that explains why it is missing. */
    public CliException invalid(String cause) {
      return findPasteArtifact(firstLine, lastLine).orElseGet(() -> error(place(), cause));
    }
  }

  /**
   * @param exitCode that of a mistake in the file
   */
  public YamlDocuments(String file, String text, int exitCode) {
    this.file = file;
    this.text = text;
    this.exitCode = exitCode;
  }

  /**
   * Passes on each document that is not empty.
   *
   * @throws CliException with the file, the position and the cause of a syntax error
   */
  public void forEach(Consumer<Document> action) {
    asJson()
        .ifPresentOrElse(json -> action.accept(new Document(json, 0, 0)), () -> readYaml(action));
  }

  /** JSON is tried first, because it may be indented with tabs. */
  private Optional<JsonNode> asJson() {
    try {
      return Optional.of(JSON.readTree(text)).filter(JsonNode::isObject);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private void readYaml(Consumer<Document> action) {
    try {
      for (Node document : new Yaml().composeAll(new StringReader(text))) {
        if (countValues(document, MAX_VALUES, 0) > MAX_VALUES) {
          throw error(
              position(document.getStartMark().getLine(), 0),
              "its aliases expand to more than %d values, or to themselves".formatted(MAX_VALUES));
        }
        Object value = new Values().of(document);
        if (value != null) {
          action.accept(
              new Document(
                  JSON.valueToTree(value),
                  document.getStartMark().getLine(),
                  document.getEndMark().getLine()));
        }
      }
    } catch (MarkedYAMLException e) {
      throw syntaxError(e);
    } catch (YAMLException | IllegalArgumentException e) {
      throw error(file, "invalid YAML: " + firstLine(e));
    }
  }

  /** Stops counting above the limit. */
  private static int countValues(Node node, int limit, int depth) {
    int count = depth > MAX_DEPTH ? limit + 1 : 1;
    if (node instanceof SequenceNode sequence) {
      for (int index = 0; index < sequence.getValue().size() && count <= limit; index++) {
        count += countValues(sequence.getValue().get(index), limit - count, depth + 1);
      }
    } else if (node instanceof MappingNode mapping) {
      for (int index = 0; index < mapping.getValue().size() && count <= limit; index++) {
        count += countValues(mapping.getValue().get(index).getKeyNode(), limit - count, depth + 1);
        count +=
            countValues(mapping.getValue().get(index).getValueNode(), limit - count, depth + 1);
      }
    }
    return count;
  }

  private CliException syntaxError(MarkedYAMLException e) {
    Mark at = e.getProblemMark();
    // The parser often notices a mistake only on the next line.
    int from =
        Math.min(
            at.getLine() - 1,
            e.getContextMark() == null ? at.getLine() : e.getContextMark().getLine());
    return findPasteArtifact(from, at.getLine())
        .orElseGet(
            () -> error(position(at.getLine(), at.getColumn()), "invalid YAML: " + e.getProblem()));
  }

  /**
   * Finds characters that copying from a web page or a chat leaves behind. Most of them are
   * invisible.
   */
  private Optional<CliException> findPasteArtifact(int firstLine, int lastLine) {
    List<String> lines = text.lines().toList();
    for (int number = Math.max(0, firstLine);
        number <= lastLine && number < lines.size();
        number++) {
      String line = lines.get(number);
      int indent = line.length() - line.stripLeading().length();
      int tab = line.substring(0, indent).indexOf('\t');
      int space = line.split("[\"'#]", -1)[0].indexOf('\u00a0');
      if (line.startsWith("```")) {
        return Optional.of(
            error(position(number, 0), "a Markdown fence (```) is not YAML; remove this line"));
      } else if (tab >= 0) {
        return Optional.of(
            error(position(number, tab), "YAML doesn't allow tabs for indentation; use spaces"));
      } else if (space >= 0) {
        return Optional.of(
            error(
                position(number, space),
                "this is a non-breaking space (U+00A0); replace it with a normal space"));
      }
    }
    return Optional.empty();
  }

  private String position(int line, int column) {
    return "%s, line %d, column %d".formatted(file, line + 1, column + 1);
  }

  private CliException error(String place, String cause) {
    return new CliException(exitCode, place + ": " + cause);
  }

  private static String firstLine(RuntimeException e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  /**
   * Builds maps, lists and scalars. As with kubectl, dates and times such as 12:30 stay strings.
   */
  private static final class Values extends SafeConstructor {
    Values() {
      super(new LoaderOptions());
      // A value that doesn't fit its tag fails with any exception.
      setWrappedToRootException(true);
    }

    @Nullable Object of(Node document) {
      return constructDocument(document);
    }

    @Override
    protected Object constructObject(Node node) {
      if (node instanceof ScalarNode scalar
          && (node.getTag().equals(Tag.TIMESTAMP) || scalar.getValue().contains(":"))) {
        node.setTag(Tag.STR);
      }
      return super.constructObject(node);
    }
  }
}
