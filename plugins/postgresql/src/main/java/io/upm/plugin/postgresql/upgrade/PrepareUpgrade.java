package io.upm.plugin.postgresql.upgrade;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import jakarta.validation.constraints.NotBlank;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks a primary for a later series while it serves, and leaves a {@link Preparation}. */
public final class PrepareUpgrade implements AgentAction<PrepareUpgrade.Wanted> {
  static final String NAME = "prepare-upgrade";

  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** For the former programs, the new catalogues and their WAL. */
  private static final long RESERVE = 512L << 20;

  /** Parameters of the action. */
  public record Wanted(
      @JsonPropertyDescription("What spec.version is to become, such as \"18.6\".") @NotBlank
          String version,
      @JsonPropertyDescription(
              "Extensions that the official image lacks and yours has, between commas.")
          @Nullable String extensions) {}

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>(NAME, Wanted.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Checks the data for a later series while they are served, and lets spec.version go there.";
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    Instance instance = context.instance();
    int major = PostgresEngine.major(instance);
    EngineVersion to =
        EngineVersion.tryParse(wanted.version().strip())
            .filter(one -> PostgresEngine.DESCRIPTOR.serves(one) && one.at(0) >= major)
            .filter(one -> !one.equals(instance.version()))
            .orElseThrow(() ->
                PluginException.user(
                    new Problem(
                            "spec.parameters.version",
                            wanted.version(),
                            "another version than %s, of its series or a later one that the plugin serves"
                                .formatted(instance.version()))
                        .sentence()));
    PostgresLogin login = PostgresLogin.administrator(instance, context.accounts());
    try (PostgresSession session = PostgresSession.open(login, LIMIT)) {
      if (session.inRecovery()) {
        throw PluginException.user("this unit is a standby: prepare the one that takes writes");
      }
      var note =
          new HashMap<>(
              session.pairs(
                  "SELECT name, setting FROM pg_config WHERE name ~ '^(BIN|PKGLIB|SHARE)DIR$'"));
      note.put("superuser", session.value("SELECT pg_get_userbyid(10)"));
      note.put("version", to.toString());
      long bytes =
          Long.parseLong(session.value("SELECT sum(pg_database_size(oid)) FROM pg_database"));
      if (to.at(0) > major) {
        FileWork.run("the volume can't be looked at", () -> new Preparation(instance).discard());
        refuse(UpgradeChecks.absent(instance, login));
        refuse(
            UpgradeChecks.obstacles(
                login, to.at(0), Objects.requireNonNullElse(wanted.extensions(), "")));
        refuse(FileWork.get("the volume can't be looked at", () -> room(context, bytes)));
      }
      List<String> indexes =
          UpgradeChecks.everywhere(login, SortRules.UNKNOWN.indexes(new SortRules("", "")));
      FileWork.run(
          "the programs can't be kept",
          () -> new Preparation(instance).make(note, to.at(0) > major, context.processes()));
      return result(to, indexes);
    } catch (SQLException e) {
      throw PostgresFailure.unanswered(e);
    }
  }

  private static List<String> room(ActionContext context, long bytes) throws IOException {
    boolean clones = MajorUpgrade.clones(new ImageTools(context.instance(), context.processes()));
    long needed = RESERVE + (clones ? 0 : bytes);
    long free = Files.getFileStore(context.instance().layout().data()).getUsableSpace();
    return free >= needed
        ? List.of()
        : List.of(
            "the data volume has %d MiB free, and the upgraded data need %d MiB beside the present ones: grow it"
                .formatted(free >> 20, needed >> 20));
  }

  private static void refuse(List<String> obstacles) {
    if (!obstacles.isEmpty()) {
      throw PluginException.user(String.join("; ", obstacles));
    }
  }

  private static ActionResult result(EngineVersion to, List<String> indexes) {
    String rebuilt =
        indexes.isEmpty()
            ? ""
            : "; if its image sorts otherwise, these indexes are rebuilt before it serves: "
                + UpgradeChecks.some(indexes);
    return new ActionResult(
        "spec.version may become %s now%s".formatted(to, rebuilt),
        Map.of("version", to.toString(), "sortedIndexes", Integer.toString(indexes.size())));
  }
}
