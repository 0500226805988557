package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.TicketSettingsText;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code upm ticket rules}. */
@Command(
    name = "rules",
    description = "Lists the approval rules. With -o yaml, the output can be edited and applied.",
    subcommands = {RulesCommand.Apply.class, RulesCommand.Delete.class},
    footer = {"  upm ticket rules", "  upm ticket rules -o yaml > rules.yaml"})
final class RulesCommand extends SettingCommands.Listing {
  RulesCommand() {
    super(TicketSetting.RULE);
  }

  @Override
  String renderAll(List<JsonNode> rules, StatusText.Options options) {
    return TicketSettingsText.rules(rules, options);
  }

  /** {@code upm ticket rules apply}. */
  @Command(
      name = "apply",
      description = {
        "Adds or replaces the approval rules in a file. Each YAML document is one rule, with the"
            + " field name. Other rules are kept."
      },
      footer = "  upm ticket rules apply -f rules.yaml")
  static final class Apply extends SettingCommands.Applying {
    Apply() {
      super(TicketSetting.RULE);
    }
  }

  /** {@code upm ticket rules delete}. */
  @Command(
      name = "delete",
      description = "Deletes an approval rule. Existing tickets still need its approvals.",
      footer = "  upm ticket rules delete production")
  static final class Delete extends SettingCommands.Deleting {
    Delete() {
      super(TicketSetting.RULE);
    }
  }
}
