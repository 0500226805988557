package io.upm.plugin.redis.importing;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.Importer;
import io.upm.plugin.kit.importing.TableComparison;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.capability.ImportStatus;
import io.upm.spi.capability.ImportStatus.State;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Imports a running server through the {@link ImportRelay}. The target is a read-only replica until
 * the cutover, so it expires no key by itself. Nothing is created on the source.
 */
public final class RedisImporter implements Importer {
  private static final Duration LAG_TIMEOUT = Duration.ofSeconds(2);
  private static final String USUAL_UNFENCE = "CONFIG SET min-replicas-to-write 0";

  private final ImportParameters parameters;
  private final ActionContext context;
  private final ImportRelay relay;
  private final String id;

  public RedisImporter(ImportParameters parameters, ActionContext context, ImportRelay relay) {
    this.parameters = parameters;
    this.context = context;
    this.relay = relay;
    this.id = parameters.id();
  }

  private SourceLogin login() {
    return SourceLogin.of(parameters, context);
  }

  private <T> T onTarget(ImportTarget.Step<T> step) {
    return ImportTarget.with(context, relay, step);
  }

  @Override
  public ImportFindings check() {
    return onTarget(target -> check(target.facts()));
  }

  private ImportFindings check(TargetFacts target) throws IOException {
    try (RespConnection source = login().openOrExplain()) {
      SourceFacts facts = SourceFacts.read(source, target.modules());
      ImportFindings findings = RedisImportCheck.ofServer(facts, target);
      String database = Objects.requireNonNullElse(parameters.database(), "");
      findings.blockIf(
          parameters.targetDatabase() != null || !database.matches("0?"),
          "The import copies all databases, and keeps their numbers. Remove --into, and the database from the address.");
      if (findings.blockers().isEmpty() && !target.hasOnlyImportedData()) {
        // The volume needs the snapshot, and then the append-only file that is written from it.
        findings.requireSpace(context.instance(), 2 * RedisImportCheck.dataBytes(facts.info()));
      }
      return findings;
    }
  }

  @Override
  public void start() {
    onTarget(target -> {
      target.begin(id);
      return startCopy(target);
    });
  }

  private ImportStatus startCopy(ImportTarget target)
      throws IOException, RedisFailure, InterruptedException {
    target.link();
    target.distrustSnapshots();
    TargetFacts facts = target.facts();
    var filter = CommandFilter.forTarget(target.session(), facts, RedisImportMarker.running(id));
    var follower = new SourceFollower(relay, login(), filter, facts);
    relay.follow(follower);
    return ImportStatus.of(State.COPYING, "The copy has started.");
  }

  @Override
  public ImportStatus status() {
    Optional<SourceFollower> follower = follower();
    if (follower.isPresent() && !follower.get().isRunning()) {
      // The failure is reported once, so that a caller that polls doesn't repeat full syncs.
      relay.stopFollowing();
      return ImportStatus.of(
          State.STALLED,
          "Replication has stopped: %s. The next check copies the data again."
              .formatted(follower.get().failure()));
    }
    if (follower.filter(SourceFollower::isPausedByGuard).isPresent()) {
      return ImportStatus.of(State.STALLED, SourceWriteGuard.PAUSED);
    }
    String progress = follower.map(SourceFollower::progress).orElse("");
    return progress.isEmpty()
        ? onTarget(target -> status(target, follower))
        : ImportStatus.of(State.COPYING, progress);
  }

  private ImportStatus status(ImportTarget target, Optional<SourceFollower> follower)
      throws IOException, RedisFailure, InterruptedException {
    Optional<RedisImportMarker> marker = ownMarker(target);
    if (marker.isEmpty()) {
      return ImportStatus.absent();
    }
    if (marker.get().complete()) {
      target.open();
      return ImportStatus.complete();
    }
    RedisInfo info = target.session().info();
    if (!info.isImporting()) {
      return info.is("role", "master")
          ? ImportStatus.of(
              State.BROKEN,
              "The UnitSet was made writable during the import, so clients may have changed its data. Abort the import, which drops all of its data, and start it again.")
          : ImportStatus.of(State.STALLED, RedisImportCheck.NOT_THE_SOURCE);
    }
    if (follower.isPresent()) {
      return measureLag(follower.get());
    }
    List<String> blockers = check(target.facts()).blockers();
    return blockers.isEmpty()
        ? startCopy(target)
        : ImportStatus.of(State.STALLED, "The import can't resume. " + String.join(" ", blockers));
  }

  private ImportStatus measureLag(SourceFollower follower) throws InterruptedException {
    try (RespConnection source = login().open()) {
      long offset = follower.offsetIn(source.info("replication"));
      long start = System.nanoTime();
      String lag =
          follower.awaitOffset(offset, LAG_TIMEOUT)
              ? Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms"
              : (offset - follower.offset()) + " bytes";
      return new ImportStatus(
          State.FOLLOWING,
          "All keys are copied, and changes are being applied. The lag is %s.".formatted(lag),
          lag);
    } catch (IOException e) {
      return ImportStatus.of(
          State.STALLED, "The source can't be followed: %s.".formatted(e.getMessage()));
    }
  }

  private Optional<SourceFollower> follower() {
    return relay.follower().filter(follower -> follower.importId().equals(id));
  }

  private SourceFollower requireFollower() throws IOException {
    return follower().orElseThrow(() -> new IOException("replication has stopped"));
  }

  private Optional<RedisImportMarker> ownMarker(ImportTarget target)
      throws RedisFailure, InterruptedException {
    return target.awaitMarker().filter(marker -> marker.id().equals(id));
  }

  @Override
  public TableComparison compare() {
    return onTarget(target -> {
      try (RespConnection source = login().openOrExplain();
          RespConnection reader = target.openReader()) {
        return new KeyComparison(source, reader, requireFollower(), context).run();
      }
    });
  }

  @Override
  public Duration cutOver() {
    return onTarget(target ->
        new RedisImportCutover(relay, requireFollower(), login(), target)
            .run(parameters.maxPause()));
  }

  @Override
  public void finish() {
    try {
      onTarget(target -> {
        target.removeMarker();
        return true;
      });
    } catch (PluginException e) {
      throw PluginException.retryable(
          "The cutover is done, but its cleanup failed. Repeat the cutover to finish it. The cause: "
              + e.getMessage(),
          e);
    }
  }

  @Override
  public String unfenceStatement() {
    try (RespConnection source = login().open()) {
      return new SourceFence(source, id)
          .undo()
          .map(words -> String.join(" ", words))
          .orElse(USUAL_UNFENCE);
    } catch (IOException e) {
      return USUAL_UNFENCE;
    }
  }

  @Override
  public String fenceWarning() {
    return "A restart or a failover of the source makes it writable again, so shut it down once your applications have moved.";
  }

  @Override
  public boolean abort() {
    return onTarget(target -> {
      boolean found = stop(target);
      if (found) {
        try (RespConnection source = login().open()) {
          new SourceFence(source, id).lower();
        } catch (IOException e) {
          throw PluginException.user(
              "The source can't be checked for the remains of a cutover: %s. If it is gone, add --target-only."
                  .formatted(e.getMessage()),
              e);
        }
        target.discard();
      }
      return found;
    });
  }

  @Override
  public String abortOnTarget() {
    return onTarget(target -> {
      if (!stop(target)) {
        return "";
      }
      target.discard();
      return USUAL_UNFENCE + " (only if an interrupted cutover has left it read-only)";
    });
  }

  /** Stops the copy, and returns whether the target has data of this import. */
  private boolean stop(ImportTarget target) throws IOException, RedisFailure, InterruptedException {
    if (follower().isPresent()) {
      relay.stopFollowing();
    }
    return target.hasUnfinished(id);
  }

  /** No step runs SQL. */
  @Override
  public String describe(SQLException failure) {
    return String.valueOf(failure.getMessage());
  }
}
