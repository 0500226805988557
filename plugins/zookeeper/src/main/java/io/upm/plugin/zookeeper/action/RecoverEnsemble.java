package io.upm.plugin.zookeeper.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.plugin.zookeeper.engine.SnapshotLoader;
import io.upm.plugin.zookeeper.engine.ZookeeperDataCheck;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects this Unit's data as the start of a new ensemble. All other members then move their data
 * aside, so this data is checked first.
 */
public record RecoverEnsemble(InstantSource clock)
    implements AgentAction<RecoverEnsemble.Parameters> {
  private static final String UNREADABLE = "the data volume can't be read";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "Must be true. Accepts the loss of writes that only other units have. Their"
                  + " data is moved aside on their volumes.")
          @NotNull
          @Pattern(
              regexp = "true",
              message = "\"true\", because writes that only other units have are lost")
          String acceptDataLoss,
      @JsonPropertyDescription("If true and this unit has no data, starts an empty ensemble.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String allowEmpty,
      @JsonPropertyDescription(
              "If true and this unit's files are damaged, uses the transactions before"
                  + " the damage.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String discardDamaged,
      @JsonPropertyDescription(
              "A folder replaced-TIME on this unit's volume, whose data is used instead"
                  + " of the current data.")
          @Pattern(
              regexp = DataExchange.REPLACED + "[0-9TZ]+",
              message = "the name of a folder such as replaced-20260131T120000Z")
          @FormField(advanced = true)
          @Nullable String from) {}

  @Override
  public String description() {
    return "Checks this unit's data and starts a new ensemble from it, after a"
        + " majority has lost its data.";
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "recover", Parameters.class, true, ActionDescriptor.Engine.STOPPED, false);
  }

  /** The files of a server that may be running are checked once it is stopped. */
  @Override
  public void precheck(Parameters parameters, ActionContext context) {
    MemberDirectory folder = MemberDirectory.of(context.instance());
    if (parameters.from() != null || !FileWork.get(UNREADABLE, folder::hasSnapshot)) {
      checkFiles(parameters, folder);
    }
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    MemberDirectory folder = MemberDirectory.of(context.instance());
    folder.exchange().finish();
    context.progress(new ActionContext.Progress(0, 0, "checking the data"));
    ZookeeperDataCheck data = checkFiles(parameters, folder);
    checkLoadable(data, context);
    ActionResult result =
        data.snapshot().isEmpty()
            ? new ActionResult(
                "a new ensemble starts without data, because this unit has none", Map.of())
            : new ActionResult(
                "a new ensemble starts with this unit's data, up to zxid " + data.position(),
                Map.of("zxid", data.position()));
    ZookeeperVolumeState chosen =
        ZookeeperVolumeState.unassigned(ZookeeperVolumeState.Status.CHOSEN);
    if (parameters.from() == null && data.damage().isEmpty()) {
      FileWork.run("the data volume can't be written", () -> folder.write(chosen));
      return result;
    }
    return folder
        .exchange()
        .replace(
            DataExchange.REPLACED,
            data.logs().values().stream().mapToLong(Long::longValue).sum(),
            clock,
            (target, _) -> {
              var copy = new MemberDirectory(target);
              data.copyIntactPart(Files.createDirectories(copy.versionDirectory()));
              copy.write(chosen);
              return result;
            });
  }

  private static ZookeeperDataCheck checkFiles(Parameters parameters, MemberDirectory current) {
    List<String> replaced = FileWork.get(UNREADABLE, current::replacedWithData);
    String from = parameters.from();
    if (from != null && !replaced.contains(from)) {
      String allowed =
          replaced.isEmpty()
              ? "none, because no data was moved aside on this unit"
              : String.join(", ", replaced);
      throw PluginException.user(new Problem("spec.parameters.from", from, allowed).sentence());
    }
    MemberDirectory source = from == null ? current : current.replaced(from);
    ZookeeperDataCheck data =
        FileWork.get(UNREADABLE, () -> ZookeeperDataCheck.of(source.versionDirectory()));
    Optional<String> refusal = refusal(parameters, data);
    if (refusal.isPresent()) {
      throw PluginException.user(
          replaced.isEmpty() || from != null
              ? refusal.get()
              : ("%s. Earlier data of this unit was moved aside: to use it, set the"
                      + " parameter from to %s")
                  .formatted(refusal.get(), String.join(" or ", replaced.reversed())));
    }
    return data;
  }

  private static Optional<String> refusal(Parameters parameters, ZookeeperDataCheck data) {
    if (data.damage().isPresent() && !"true".equals(parameters.discardDamaged())) {
      String lastResort =
          data.snapshot().isPresent()
              ? "keep the transactions up to zxid " + data.position()
              : "discard all of this unit's data";
      return Optional.of(
          ("this unit's data can't be loaded, because %s: run recover on another unit,"
                  + " or restore a backup. If neither is possible, set the parameter"
                  + " discardDamaged to \"true\" to %s")
              .formatted(data.damage().get(), lastResort));
    }
    if (data.snapshot().isEmpty() && !"true".equals(parameters.allowEmpty())) {
      return Optional.of(
          "this unit has no data: run recover on a unit that has data, or set the"
              + " parameter allowEmpty to \"true\" for an empty ensemble");
    }
    return Optional.empty();
  }

  private static void checkLoadable(ZookeeperDataCheck data, ActionContext context) {
    if (data.snapshot().isEmpty()) {
      return;
    }
    ZookeeperConfig.requireBuffer(context.instance(), data.largestTransaction(), "this unit");
    Optional<String> error = SnapshotLoader.errorOf(data.snapshot().get(), context);
    if (error.isPresent()) {
      throw PluginException.user(
          "this unit's data can't be loaded with its memory limit and jute_maxbuffer: "
              + error.get());
    }
  }
}
