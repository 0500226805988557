package io.upm.cli.hubclient;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.support.Printable;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.Style;
import java.time.Instant;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option that selects between text for people and the hub's reply for programs. */
public final class ReplyFormat {
  /** The output formats. */
  enum Format {
    TEXT,
    WIDE,
    JSON,
    YAML
  }

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), wide (nothing truncated), json or yaml.")
  private Format format = Format.TEXT;

  public boolean isText() {
    return format == Format.TEXT || format == Format.WIDE;
  }

  public StatusText.Options textOptions() {
    return new StatusText.Options(format == Format.WIDE, Style.detect(), Instant.now());
  }

  /** Returns the reply as JSON or YAML, or else the text. */
  public String render(JsonNode reply, Function<StatusText.Options, String> text) {
    return switch (format) {
      case JSON -> Printable.escape(reply.toPrettyString());
      case YAML -> Printable.escape(Serialization.asYaml(reply));
      case TEXT, WIDE -> text.apply(textOptions());
    };
  }
}
