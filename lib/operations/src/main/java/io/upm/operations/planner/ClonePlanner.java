package io.upm.operations.planner;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneStatus;
import io.upm.api.UnitSet;
import io.upm.operations.CloneLookup;
import io.upm.operations.DurationText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.plan.Risk;
import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the creation, the refresh and the expiry of a Clone. The runtime chooses between a snapshot
 * and the bucket, and says in the Clone's status why it can do neither.
 */
public record ClonePlanner(NamespaceReader cluster, Instant now) {
  private static final JsonMapper JSON = new JsonMapper();

  /**
   * Parses {@code spec.expiresAfter}. A bare number could mean days or seconds, so it is refused.
   */
  public static Optional<Duration> parseLifetime(String text) {
    return Optional.of(text.strip())
        .filter(typed -> !typed.matches("[\\d.]+"))
        .flatMap(TypedDuration::parse)
        .filter(Duration::isPositive);
  }

  /** Returns when a clone expires. Its status has a new expiry only a moment later. */
  public static Optional<Instant> expiryOf(Clone clone) {
    return Optional.ofNullable(clone.getSpec().expiresAfter())
        .flatMap(ClonePlanner::parseLifetime)
        .map(lifetime -> creationOf(clone).plus(lifetime));
  }

  /** Says what to write instead of a text that {@link #parseLifetime} refuses. */
  public static String lifetimeAdvice(String text) {
    String forms = "a duration such as 90m, 12h or 3d";
    return text.strip().matches("\\d{4}-\\d.*")
        ? "it is a date; use " + forms
        : TypedDuration.advice(text, forms);
  }

  /**
   * Plans a new clone, which replaces a failed or expired one of its name.
   *
   * @throws ViewException if the name is taken, or the source doesn't exist
   */
  public OperationPlan create(String name, CloneSpec spec) {
    Optional<Clone> existing = requireUsableName(name);
    checkInput(Optional.ofNullable(spec.mask()), Optional.ofNullable(spec.until()));
    var plan = new OperationPlan();

    existing.map(ObjectWrite::delete).ifPresent(plan::write);
    if (spec.namespace() == null || spec.namespace().equals(cluster.namespace())) {
      UnitSet source = cluster.require(UnitSet.class, spec.unitSet());
      requireSource(source, spec.until(), spec.backup(), spec.via());
      if (spec.backup() == null) {
        CloneObstacle.ofStoppedSource(source)
            .ifPresent(cause -> {
              throw ViewException.remediedBy(
                  "start",
                  cause,
                  "Run: upm start %s -n %s".formatted(spec.unitSet(), cluster.namespace()));
            });
      }
      if (spec.mask() == null && new CloneLookup(cluster).findMasked(spec.unitSet()).isEmpty()) {
        plan.risk(
            Risk.Kind.WIDENS_ACCESS,
            "The clone is not masked, so any user with access to it can read all data of %s."
                .formatted(spec.unitSet()));
      }
    }
    var clone = new Clone();
    clone.getMetadata().setName(name);
    clone.getMetadata().setNamespace(cluster.namespace());
    clone.setSpec(spec);
    return withSharingRisk(plan, spec.allowedNamespaces())
        .write(ObjectWrite.create(Clone.class, clone));
  }

  private void requireSource(
      UnitSet source,
      @Nullable String until,
      @Nullable String backup,
      CloneSpec.@Nullable Method via) {
    CloneObstacle.ofMovedWrites(source)
        .ifPresent(cause -> {
          throw new ViewException(ViewException.Kind.REFUSED, cause);
        });
    CloneObstacle.find(source, until, backup, via, CloneObstacle.backupsIn(cluster, source))
        .or(() ->
            Optional.ofNullable(until)
                .flatMap(TypedTime::parse)
                .flatMap(time -> CloneObstacle.ofHibernation(source, time)))
        .ifPresent(obstacle -> {
          throw ViewException.ofOption(
              ViewException.Kind.REFUSED, "--" + obstacle.field(), obstacle.message());
        });
  }

  /** Checks the name of a new clone, and returns the failed or expired one that it replaces. */
  public Optional<Clone> requireUsableName(String name) {
    if (!name.matches(Clone.NAME)) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "The name \"%s\" is not allowed: use up to 50 lower-case letters, digits and dashes, starting with a letter."
              .formatted(name));
    }
    Optional<Clone> existing = cluster.find(Clone.class, name);

    if (existing.filter(clone -> !CloneLookup.hasNoData(clone)).isPresent()) {
      throw ViewException.withCommand(
          ViewException.Kind.REFUSED,
          "Clone %s exists already.".formatted(name),
          "To replace its data, run: upm clone --refresh %s -n %s"
              .formatted(name, cluster.namespace()));
    }
    if (cluster.find(UnitSet.class, name).filter(set -> !set.isClone()).isPresent()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "UnitSet %s exists already, and a clone never overwrites data. The source comes first, and then the clone's name."
              .formatted(name),
          "A database with the name %s exists already.".formatted(name));
    }
    return existing;
  }

  /**
   * Plans the replacement of a clone's data.
   *
   * @param until the time of the new data; empty for the present
   * @param mask a new script; empty to keep the clone's
   */
  public OperationPlan refresh(Clone clone, Optional<String> until, Optional<String> mask) {
    String name = requireUnexpired(clone);
    checkInput(mask, until);
    if (mask.isPresent() && clone.getSpec().mask() == null) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "Clone %s has had unmasked data, so it can't get a script. Create another clone."
              .formatted(name));
    }
    if (!clone.crossesNamespaces()) {
      cluster
          .find(UnitSet.class, clone.getSpec().unitSet())
          .ifPresent(source -> {
            requireSource(source, until.orElse(null), /* backup= */ null, clone.getSpec().via());
            CloneObstacle.ofStoppedSource(source)
                .ifPresent(cause -> {
                  throw new ViewException(ViewException.Kind.REFUSED, cause);
                });
          });
    }
    ObjectNode patch = patch(clone);
    ObjectNode spec =
        patch
            .putObject("spec")
            .put("refresh", now.toString())
            .put("until", until.orElse(null))
            .putNull("backup");
    mask.ifPresent(script -> spec.put("mask", script));
    var plan =
        new OperationPlan()
            .refuseIf(
                !clone.settled(),
                "Clone %s is being copied already. Another refresh would follow that one."
                    .formatted(name));
    plan.warnIf(mask.isPresent(), "Later refreshes use the new script, even if this one fails.");
    plan.warnIf(
        mask.isEmpty()
            && clone.getSpec().mask() != null
            && clone.settled()
            && clone.getStatus().hasFailed(),
        "The last copy has failed, and this one runs the same script.");
    if (!CloneLookup.hasNoData(clone)) {
      plan.risk(
          Risk.Kind.LOSES_DATA,
          "All changes that were made in %s are discarded, and its clients are disconnected once."
              .formatted(name));
    }
    return plan.write(ObjectWrite.merge(clone, patch));
  }

  /** Plans that a clone expires after this time from now. */
  public OperationPlan expireIn(Clone clone, Duration remaining) {
    requireUnexpired(clone);
    Duration lifetime = Duration.between(creationOf(clone), expiryIn(clone, remaining));
    ObjectNode patch = patch(clone);
    patch.putObject("spec").put("expiresAfter", DurationText.forSpec(lifetime));
    return new OperationPlan().write(ObjectWrite.merge(clone, patch));
  }

  /**
   * Returns the expiry that {@link #expireIn} sets. The spec counts from the clone's creation, and
   * people read it, so a distant expiry is rounded up to whole minutes from then.
   */
  public Instant expiryIn(Clone clone, Duration remaining) {
    long seconds = Duration.between(creationOf(clone), now.plus(remaining)).toSeconds();
    return creationOf(clone)
        .plus(
            remaining.toHours() == 0
                ? Duration.ofSeconds(seconds)
                : Duration.ofMinutes(Math.ceilDiv(seconds, 60)));
  }

  private static Instant creationOf(Clone clone) {
    return Instant.parse(clone.getMetadata().getCreationTimestamp());
  }

  /**
   * Plans a change of a clone's refresh schedule, which doesn't replace its data now.
   *
   * @param cron empty to remove the schedule
   * @param timeZone empty for UTC
   */
  public OperationPlan reschedule(Clone clone, Optional<String> cron, Optional<String> timeZone) {
    requireUnexpired(clone);
    ObjectNode patch = patch(clone);
    patch
        .putObject("spec")
        .put("refreshSchedule", cron.orElse(null))
        .put("timeZone", timeZone.orElse(null));
    return new OperationPlan().write(ObjectWrite.merge(clone, patch));
  }

  /** Plans that further namespaces may copy a masked clone. */
  public OperationPlan share(Clone clone, List<String> namespaces) {
    String name = requireUnexpired(clone);
    if (clone.getSpec().mask() == null) {
      throw ViewException.ofOption(
          ViewException.Kind.REFUSED,
          "--allow-namespace",
          "Clone %s has no script, and only masked data leave their namespace.".formatted(name));
    }
    return withSharingRisk(new OperationPlan(), namespaces)
        .write(
            allowOnly(
                clone,
                Stream.concat(clone.getSpec().allowedNamespaces().stream(), namespaces.stream())
                    .distinct()));
  }

  /** Plans that these namespaces may no longer copy a clone. */
  public OperationPlan stopSharing(Clone clone, List<String> namespaces) {
    return new OperationPlan()
        .warn("Existing copies keep their data, but can't be refreshed.")
        .write(
            allowOnly(
                clone,
                clone.getSpec().allowedNamespaces().stream()
                    .filter(name -> !namespaces.contains(name))));
  }

  private static ObjectWrite allowOnly(Clone clone, Stream<String> namespaces) {
    ObjectNode patch = patch(clone);
    // The list is replaced, which must not undo a colleague's removal.
    patch
        .withObjectProperty("metadata")
        .put("resourceVersion", clone.getMetadata().getResourceVersion());
    namespaces.forEach(patch.putObject("spec").putArray("allowedNamespaces")::add);
    return ObjectWrite.merge(clone, patch);
  }

  private static OperationPlan withSharingRisk(OperationPlan plan, List<String> namespaces) {
    if (!namespaces.isEmpty()) {
      plan.risk(
          Risk.Kind.WIDENS_ACCESS,
          "These namespaces may copy all that the script leaves: %s."
              .formatted(String.join(", ", namespaces)));
    }
    return plan;
  }

  /** Warns that the clones of a set lose their source. */
  static void warnOfClones(NamespaceReader cluster, String source, OperationPlan plan) {
    NamespaceReader.ifReadable(() -> new CloneLookup(cluster).clonesOf(source))
        .orElse(List.of())
        .forEach(name ->
            plan.warn(
                "Its clone %s keeps its data, but can't be refreshed any more.".formatted(name)));
  }

  /** Plans the deletion of a clone with its set and its volumes. */
  public OperationPlan delete(Clone clone) {
    var plan = new OperationPlan().write(ObjectWrite.delete(clone));
    warnOfClones(cluster, clone.getMetadata().getName(), plan);
    return CloneLookup.hasNoData(clone) ? plan : plan.losesDataOf(clone.getMetadata().getName());
  }

  /** It applies only to this very object, whose status may change meanwhile. */
  private static ObjectNode patch(Clone clone) {
    ObjectNode patch = JSON.createObjectNode();
    patch.putObject("metadata").put("uid", clone.getMetadata().getUid());
    return patch;
  }

  private static String requireUnexpired(Clone clone) {
    String name = clone.getMetadata().getName();
    if (clone.getStatus() != null && clone.getStatus().phase() == CloneStatus.Phase.EXPIRED) {
      throw ViewException.withCommand(
          ViewException.Kind.REFUSED,
          "Clone %s has expired. Create it again.".formatted(name),
          "To do so, run: upm clone %s%s %s -n %s%s"
              .formatted(
                  clone.crossesNamespaces() ? clone.sourceNamespace() + "/" : "",
                  clone.getSpec().unitSet(),
                  name,
                  clone.getMetadata().getNamespace(),
                  clone.getSpec().mask() == null ? "" : " --mask FILE"));
    }
    return name;
  }

  private void checkInput(Optional<String> mask, Optional<String> until) {
    if (mask.filter(script -> script.isBlank() || script.length() > CloneSpec.MAX_MASK_LENGTH)
        .isPresent()) {
      throw ViewException.ofOption(
          ViewException.Kind.INVALID,
          "--mask",
          "The script must have 1 to %d characters.".formatted(CloneSpec.MAX_MASK_LENGTH));
    }
    until.ifPresent(this::pastTime);
  }

  /**
   * Parses the time of a clone's data.
   *
   * @throws ViewException if it is no time with a zone, or is in the future
   */
  public Instant pastTime(String text) {
    Instant time =
        TypedTime.parse(text.strip())
            .orElseThrow(() ->
                ViewException.ofOption(
                    ViewException.Kind.INVALID,
                    "--until",
                    "\"%s\" is not allowed: %s.".formatted(text, TypedTime.advice(text))));
    if (time.isAfter(now)) {
      throw ViewException.ofOption(
          ViewException.Kind.REFUSED,
          "--until",
          "%s is in the future. Check the time zone.".formatted(time));
    }
    return time;
  }
}
