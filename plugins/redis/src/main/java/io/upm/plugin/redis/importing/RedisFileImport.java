package io.upm.plugin.redis.importing;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.records.capability.ImportCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Imports an RDB file that the command line tool uploads. The server loads it like the snapshot of
 * a running source, so it needs no restart, and its replicas follow.
 */
public final class RedisFileImport implements AgentAction<RedisFileImport.Parameters> {
  private static final Duration CHECK_TIMEOUT = Duration.ofHours(1);

  /** The volume needs the upload, the server's own copy, and the append-only file. */
  private static final int COPIES = 3;

  /** The action's parameters. */
  public record Parameters(
      @JsonPropertyDescription("Identifies the import in all of its steps.")
          @NotNull
          @Pattern(regexp = "[a-z0-9]{1,16}", message = "1 to 16 lower-case letters and digits")
          String id,
      @JsonPropertyDescription(
              "prepare returns the path for the upload, check lists the findings, load imports the file, and discard deletes it.")
          @NotNull
          @Pattern(
              regexp = "prepare|check|load|discard",
              message = "prepare, check, load or discard")
          String step,
      @JsonPropertyDescription("Size of the file.") @NotNull @Min(0) Long bytes) {}

  private final ImportRelay relay;

  public RedisFileImport(ImportRelay relay) {
    this.relay = relay;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        ImportCodec.Step.FILE.action(), Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Used by upm import: checks an uploaded RDB file, and loads it into an empty UnitSet.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Path directory = context.instance().layout().data().resolve("import");
    Path file = directory.resolve(parameters.id() + ".rdb");
    return ImportTarget.with(
        context,
        relay,
        target ->
            switch (parameters.step()) {
              case "prepare" -> prepare(directory, file, parameters, target.facts(), context);
              case "check" ->
                  ImportCodec.encode(check(file, parameters, target.facts(), context).result());
              case "load" -> load(file, parameters, target, context);
              default -> {
                Files.deleteIfExists(file);
                yield new ActionResult("The uploaded file is deleted.", Map.of());
              }
            });
  }

  private static ActionResult prepare(
      Path directory, Path file, Parameters parameters, TargetFacts target, ActionContext context)
      throws IOException {
    // An interrupted command may have left its upload.
    Directories.delete(directory);
    OwnerOnly.directory(directory);
    var findings = new ImportFindings();
    RedisImportCheck.unusableTarget(target).ifPresent(reason -> findings.blockIf(true, reason));
    findings.requireSpace(context.instance(), COPIES * parameters.bytes());
    ActionResult result = ImportCodec.encode(findings.result());
    var values = new HashMap<>(result.values());
    values.put("path", file.toString());
    return new ActionResult(
        findings.blockers().isEmpty() ? "The file can be uploaded." : result.message(), values);
  }

  private static ImportFindings check(
      Path file, Parameters parameters, TargetFacts target, ActionContext context)
      throws IOException {
    if (!Files.exists(file) || Files.size(file) != parameters.bytes()) {
      return RedisImportCheck.blockedBy(
          "The upload is incomplete, or the UnitSet has failed over since. Repeat the import.");
    }
    context.progress(new Progress(0, 0, "checking the file"));
    RdbContents contents;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      contents = RdbContents.read(in);
    }
    boolean hasModules = RedisEngine.loadsModules(context.instance());
    Optional<String> unusable =
        RedisImportCheck.unusableTarget(target)
            .or(() -> RedisImportCheck.unusableFile(contents, target, hasModules));
    if (unusable.isPresent()) {
      return RedisImportCheck.blockedBy(unusable.get());
    }
    String program = RedisEdition.program(context.instance(), "check-rdb");
    ProcessRunner.Result result =
        context
            .processes()
            .run(
                new ProcessSpec(
                    List.of(program, file.toString()), Map.of(), context.instance().layout().run()),
                new byte[0],
                CHECK_TIMEOUT);
    if (!result.succeeded()) {
      // The program's output may name keys.
      return RedisImportCheck.blockedBy(
          result.output().contains("Can't handle RDB format version")
              ? "The file has the format %s, which the UnitSet's version can't read. Use a UnitSet of the version that wrote it."
                  .formatted(contents.format())
              : "The file is truncated or corrupt. Copy or export it again. For the details, run %s with it."
                  .formatted(program));
    }
    return RedisImportCheck.ofFile(
        numbers(result.output(), "(\\d{1,18}) keys read").stream().findFirst().orElse(0L),
        numbers(result.output(), "Selecting DB ID (\\d{1,9})").stream()
            .map(Long::intValue)
            .toList(),
        contents.usedMemory(),
        target);
  }

  private static List<Long> numbers(String output, String pattern) {
    return java.util.regex.Pattern.compile(pattern)
        .matcher(output)
        .results()
        .map(found -> Long.valueOf(found.group(1)))
        .toList();
  }

  private ActionResult load(
      Path file, Parameters parameters, ImportTarget target, ActionContext context)
      throws IOException, RedisFailure, InterruptedException {
    try {
      List<String> blockers = check(file, parameters, target.facts(), context).blockers();
      if (!blockers.isEmpty()) {
        throw PluginException.user("The import can't start. " + String.join(" ", blockers));
      }
      TargetLink link;
      try {
        target.begin(parameters.id());
        link = send(file, parameters, target, context);
        target.awaitDurable(link);
      } catch (IOException | RedisFailure | RuntimeException failure) {
        rollBack(parameters.id(), context, failure);
        throw failure;
      }
      long keys = target.session().info().keys();
      target.commit(link, parameters.id());
      target.removeMarker();
      return new ActionResult(
          "The file's checksum is right, and all units have its %d keys. The UnitSet accepts writes."
              .formatted(keys),
          Map.of("keys", Long.toString(keys)));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private TargetLink send(
      Path file, Parameters parameters, ImportTarget target, ActionContext context)
      throws IOException, RedisFailure, InterruptedException {
    RedisImportMarker marker = RedisImportMarker.running(parameters.id());
    long bytes = parameters.bytes();
    target.distrustSnapshots();
    try (InputStream in = Files.newInputStream(file)) {
      RdbCopy snapshot = RdbCopy.ofLength(in::read, bytes);
      TargetLink link =
          relay.replaceData(
              marker,
              out ->
                  snapshot.writeTo(
                      out, marker, done -> context.progress(new Progress(done, bytes, "loading"))));
      link.awaitLoaded();
      return link;
    }
  }

  /** It uses a new connection, because the failure may have been that of the old one. */
  private void rollBack(String id, ActionContext context, Exception failure) {
    try {
      ImportTarget.with(
          context,
          relay,
          target -> {
            if (target.hasUnfinished(id)) {
              target.discard();
            }
            return true;
          });
    } catch (PluginException e) {
      throw PluginException.retryable(
          "The import failed, and the UnitSet may refuse writes until you repeat it. The cause: "
              + failure.getMessage(),
          e);
    }
  }
}
