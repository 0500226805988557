package io.upm.cli;

import io.upm.cli.author.AssembleCommand;
import io.upm.cli.backup.BackupCommand;
import io.upm.cli.backup.BackupsCommand;
import io.upm.cli.backup.CloneCommand;
import io.upm.cli.backup.CoverageCommand;
import io.upm.cli.backup.RecoverCommand;
import io.upm.cli.backup.RecoveryCommand;
import io.upm.cli.backup.RestoreCommand;
import io.upm.cli.backup.RestorePointCommand;
import io.upm.cli.change.AdoptDefaultsCommand;
import io.upm.cli.change.CreateCommand;
import io.upm.cli.change.DeleteCommand;
import io.upm.cli.change.PauseCommand;
import io.upm.cli.change.RestartCommand;
import io.upm.cli.change.ResumeCommand;
import io.upm.cli.change.RunCommand;
import io.upm.cli.change.ScaleCommand;
import io.upm.cli.change.SetCommand;
import io.upm.cli.change.StartCommand;
import io.upm.cli.change.StopCommand;
import io.upm.cli.change.UpgradeCommand;
import io.upm.cli.cluster.ClusterCommand;
import io.upm.cli.command.ExplainCommand;
import io.upm.cli.command.ParametersCommand;
import io.upm.cli.command.PlanCommand;
import io.upm.cli.command.VersionCommand;
import io.upm.cli.completion.CompletionCommand;
import io.upm.cli.connect.ConnectCommand;
import io.upm.cli.connect.LogsCommand;
import io.upm.cli.connect.TopCommand;
import io.upm.cli.hub.HubCommand;
import io.upm.cli.importing.ImportCommand;
import io.upm.cli.preflight.PreflightCommand;
import io.upm.cli.report.ReportCommand;
import io.upm.cli.selftest.SelfTestCommand;
import io.upm.cli.status.GetCommand;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.ConnectionArguments;
import io.upm.cli.ticket.TicketCommand;
import io.upm.cli.topology.FenceCommand;
import io.upm.cli.topology.PromoteCommand;
import io.upm.cli.topology.RebuildCommand;
import io.upm.cli.topology.StandbyCommand;
import io.upm.cli.topology.SwitchoverCommand;
import io.upm.cli.topology.TopologyCommand;
import io.upm.cli.topology.UnfenceCommand;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.HelpCommand;

/**
 * Lists the commands as the help groups them. Building the parsers of all commands takes longer
 * than running one, so this list has what is needed to choose one and to print the overview.
 */
final class CommandCatalog {
  record Entry(String name, Class<?> type, String summary) {}

  private record Group(String title, List<Entry> entries) {}

  private static final int NAME_WIDTH = 16;
  private static final Set<String> ROOT_REQUESTS =
      Set.of("help", "-h", "--help", "-V", "--version");
  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Get started",
              List.of(
                  new Entry("create", CreateCommand.class, "Create a database"),
                  new Entry("connect", ConnectCommand.class, "Open the engine's shell"),
                  new Entry("get", GetCommand.class, "List sets, units and topologies"),
                  new Entry("status", StatusCommand.class, "Show a database's state and problems"),
                  new Entry("delete", DeleteCommand.class, "Delete a database"))),
          new Group(
              "Inspect",
              List.of(
                  new Entry("top", TopCommand.class, "Show sessions, locks and top statements"),
                  new Entry("logs", LogsCommand.class, "Show the logs of engines and agents"),
                  new Entry(
                      "explain",
                      ExplainCommand.class,
                      "Describe an engine's modes, actions and parameters"),
                  new Entry("parameters", ParametersCommand.class, "List an engine's parameters"))),
          new Group(
              "Change",
              List.of(
                  new Entry("plan", PlanCommand.class, "Preview the effect of applying manifests"),
                  new Entry(
                      "set",
                      SetCommand.class,
                      "Change parameters, resources, storage or the image"),
                  new Entry("scale", ScaleCommand.class, "Change the number of units"),
                  new Entry("upgrade", UpgradeCommand.class, "Change the engine's version"),
                  new Entry(
                      "adopt-defaults",
                      AdoptDefaultsCommand.class,
                      "Give an older set the defaults of a new one"),
                  new Entry("run", RunCommand.class, "Run one of the engine's actions"),
                  new Entry(
                      "restart",
                      RestartCommand.class,
                      "Restart a unit, or all units one at a time"),
                  new Entry("stop", StopCommand.class, "Stop a unit or a set, or hibernate a set"),
                  new Entry("start", StartCommand.class, "Start a stopped unit or set"),
                  new Entry("pause", PauseCommand.class, "Pause all changes to a set"),
                  new Entry("resume", ResumeCommand.class, "Resume changes to a paused set"))),
          new Group(
              "Replication",
              List.of(
                  new Entry("topology", TopologyCommand.class, "Show roles and recent failovers"),
                  new Entry(
                      "switchover",
                      SwitchoverCommand.class,
                      "Make another unit or a standby the primary"),
                  new Entry(
                      "promote",
                      PromoteCommand.class,
                      "Promote a unit while the primary is unavailable"),
                  new Entry(
                      "standby",
                      StandbyCommand.class,
                      "Detach a standby for a drill, or hold it at a time"),
                  new Entry("fence", FenceCommand.class, "Take a unit out of service"),
                  new Entry("unfence", UnfenceCommand.class, "Put a fenced unit back into service"),
                  new Entry("rebuild", RebuildCommand.class, "Re-clone a unit from another"))),
          new Group(
              "Backups and imports",
              List.of(
                  new Entry("backup", BackupCommand.class, "Back up a set now"),
                  new Entry("backups", BackupsCommand.class, "List the backups in a bucket"),
                  new Entry("coverage", CoverageCommand.class, "Show which sets lack good backups"),
                  new Entry("restore", RestoreCommand.class, "Create a set from a backup"),
                  new Entry("clone", CloneCommand.class, "Copy a set for development or tests"),
                  new Entry("recover", RecoverCommand.class, "Undo an accident in a running set"),
                  new Entry("recovery", RecoveryCommand.class, "Move, load or cancel a recovery"),
                  new Entry(
                      "restore-point", RestorePointCommand.class, "Name a moment to return to"),
                  new Entry(
                      "import",
                      ImportCommand.class,
                      "Import a running server or a snapshot file"))),
          new Group(
              "Hub",
              List.of(
                  new Entry(
                      "hub",
                      HubCommand.class,
                      "Open the web console, sign in, and manage the hub's data"),
                  new Entry(
                      "cluster", ClusterCommand.class, "Connect Kubernetes clusters to a hub"),
                  new Entry("ticket", TicketCommand.class, "Request, approve and follow changes"))),
          new Group(
              "Installation",
              List.of(
                  new Entry("plugin", PluginCommand.class, "Install, upgrade and write plugins"),
                  new Entry(
                      "assemble",
                      AssembleCommand.class,
                      "Download and lock a selection of plugins"),
                  new Entry(
                      "selftest",
                      SelfTestCommand.class,
                      "Check UPM with your images, storage and bucket"),
                  new Entry(
                      "preflight",
                      PreflightCommand.class,
                      "Check that UPM can be upgraded to this release"),
                  new Entry("report", ReportCommand.class, "Write a zip for support"),
                  new Entry(
                      "version",
                      VersionCommand.class,
                      "Show the versions of the tool, the runtime and the cluster"),
                  new Entry(
                      "completion",
                      CompletionCommand.class,
                      "Print a completion script for bash or zsh"),
                  new Entry("help", HelpCommand.class, "Show a command's options and examples"))));

  private CommandCatalog() {}

  static List<Entry> all() {
    return GROUPS.stream().flatMap(group -> group.entries().stream()).toList();
  }

  /** Returns the command that the arguments choose, or all if that isn't plain. */
  static List<Entry> neededFor(List<String> arguments) {
    List<String> words = ConnectionArguments.skip(arguments);
    boolean aboutTool = words.size() == 1 && ROOT_REQUESTS.contains(words.getFirst());
    if (!aboutTool && (words.isEmpty() || words.getFirst().equals("help"))) {
      return all();
    }
    String name = aboutTool ? "help" : words.getFirst();
    List<Entry> chosen = all().stream().filter(entry -> entry.name().equals(name)).toList();
    return chosen.isEmpty() ? all() : chosen;
  }

  static String overview() {
    var text = new StringBuilder();
    for (Group group : GROUPS) {
      text.append('\n').append(group.title()).append(":\n");
      for (Entry entry : group.entries()) {
        text.append("  ").append(entry.name()).repeat(' ', NAME_WIDTH - entry.name().length());
        text.append(entry.summary()).append('\n');
      }
    }
    return text.toString().replace("\n", System.lineSeparator());
  }
}
