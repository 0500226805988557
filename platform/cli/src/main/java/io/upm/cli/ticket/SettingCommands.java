package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubFailure;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.Printable;
import io.upm.cli.support.YamlDocuments;
import io.upm.cli.text.StatusText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What the commands for workflows, approval rules and webhooks share. */
final class SettingCommands {
  private SettingCommands() {}

  /** Shows all objects, or the named one. */
  abstract static class Listing extends HubClientCommand {
    private final TicketSetting kind;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Shows only this one.")
    private @Nullable String name;

    @Mixin private final ReplyFormat format = new ReplyFormat();

    Listing(TicketSetting kind) {
      this.kind = kind;
    }

    abstract String renderAll(List<JsonNode> items, StatusText.Options options);

    String renderOne(JsonNode item, StatusText.Options options) {
      return renderAll(List.of(item), options);
    }

    @Override
    protected int run(HubClient hub) {
      List<JsonNode> all = kind.list(hub);
      Optional<JsonNode> named =
          Optional.ofNullable(name).flatMap(one -> TicketSetting.find(all, one));
      if (named.isPresent()) {
        print(format.render(named.get(), options -> renderOne(named.get(), options)));
      } else if (name != null && !name.equals("list")) {
        // People also type "list", as for the other commands.
        throw kind.notFound(name);
      } else if (all.isEmpty() && format.isText()) {
        note("The hub has no %ss.".formatted(kind.label().toLowerCase(Locale.ROOT)));
      } else {
        ObjectNode reply = JsonNodeFactory.instance.objectNode();
        reply.putArray("items").addAll(all);
        print(format.render(reply, options -> renderAll(all, options)));
      }
      return ExitCodes.OK;
    }
  }

  /** Saves the objects in files. All files are parsed before the first object is saved. */
  abstract static class Applying extends HubClientCommand {
    /** One object of a file, without its name. */
    record Definition(String place, String name, ObjectNode fields, String fileText) {}

    private final TicketSetting kind;

    @Option(
        names = {"-f", "--filename"},
        required = true,
        paramLabel = "FILE",
        description = "A YAML or JSON file, or - for standard input. Can be repeated.")
    private List<String> files = List.of();

    Applying(TicketSetting kind) {
      this.kind = kind;
    }

    /** Sends one object, and returns the end of the sentence that reports it. */
    String save(HubClient hub, Definition definition) {
      hub.send(kind.save(definition.name(), definition.fields()))
          .at("/matches/warnings")
          .forEach(warning -> note("Warning: " + Printable.line(warning.asText())));
      return "was saved";
    }

    @Override
    protected int run(HubClient hub) {
      for (Definition definition : files.stream().flatMap(this::read).toList()) {
        try {
          print("%s %s %s.".formatted(kind.label(), definition.name(), save(hub, definition)));
        } catch (HubFailure e) {
          throw new CliException(e.exitCode(), definition.place() + ": " + e.getMessage());
        }
      }
      return ExitCodes.OK;
    }

    private Stream<Definition> read(String file) {
      String text = InputFiles.read("--filename", file, terminal());
      var definitions = new ArrayList<Definition>();
      new YamlDocuments(InputFiles.describe(file), text, ExitCodes.USAGE)
          .forEach(document -> {
            JsonNode items = document.value().path("items");
            for (JsonNode item : items.isArray() ? items : List.of(document.value())) {
              String name = Printable.field(item, "name");
              if (!(item instanceof ObjectNode fields) || name.isBlank()) {
                throw document.invalid("the field name is missing");
              }
              definitions.add(new Definition(document.place(), name, fields.without("name"), text));
            }
          });
      if (definitions.isEmpty()) {
        throw new CliException(ExitCodes.USAGE, "%s is empty".formatted(InputFiles.describe(file)));
      }
      return definitions.stream();
    }
  }

  /** Deletes the named object, after a question. */
  abstract static class Deleting extends HubClientCommand {
    private final TicketSetting kind;

    @Parameters(paramLabel = "NAME", description = "Its name.")
    private String name;

    @Mixin private final Confirmation confirmation = new Confirmation();

    Deleting(TicketSetting kind) {
      this.kind = kind;
    }

    @Override
    protected int run(HubClient hub) {
      String found = Printable.field(kind.require(hub, name), "name");
      confirmation.requireYes(
          "Delete %s %s?".formatted(kind.label().toLowerCase(Locale.ROOT), found));
      hub.send(kind.delete(found));
      print("%s %s was deleted.".formatted(kind.label(), found));
      return ExitCodes.OK;
    }
  }
}
