package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.SetRegistration.Cadence;
import io.upm.plugin.kit.ownership.SetRegistration.State;
import io.upm.records.standby.FolderCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a set registered in one folder, as {@link DecideOwnership} says. It uses the listings that
 * the agent's rounds need anyway, and lists again only before it writes.
 */
final class FolderOwnership {
  /** A standby lists every ten minutes, and a copy renews its record every five. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(20);

  /** After a longer pause, the owner may not have reached the bucket either. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(90);

  /** A restored set is healthy at first, but its paused retention must not go unnoticed. */
  private static final Duration CONFIRMATION_GRACE_PERIOD = Duration.ofHours(1);

  private static final Duration CLAIM_RETRY_INTERVAL = Duration.ofMinutes(1);

  /** A younger Unit that already has a role was seeded, or restored from a snapshot. */
  private static final Duration MIN_AGE_AT_UPGRADE = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(FolderOwnership.class);

  private final RegistrationReader reader = new RegistrationReader();
  private RegistrationFile file;
  private Optional<Place> abandoned;
  private List<Place> listed = List.of();
  private Optional<RegisteredSets> stored = Optional.empty();
  private Map<SetRegistration, Instant> firstSeen = Map.of();
  private Instant lastUpdate = Instant.EPOCH;
  private Instant waitingSince = Instant.EPOCH;
  private Instant lastClaimFailure = Instant.EPOCH;
  private long checkedEpoch;
  private long promotedEpoch;

  FolderOwnership(ArchivingUnit unit, String site, Predicate<Instance> isUsedVolume) {
    Optional<RegistrationFile> previous =
        RegistrationFile.read(unit.instance()).filter(one -> one.endpoint().equals(endpoint(unit)));
    Optional<Instant> usedSince =
        FolderCodec.decodeUnitCreation(unit.instance().settings())
            .filter(created ->
                isUsedVolume.test(unit.instance())
                    && !RegistrationFile.exists(unit.instance())
                    && unit.hasElapsed(MIN_AGE_AT_UPGRADE, created));
    file =
        previous
            .filter(one -> one.folder().equals(unit.folder()))
            .orElse(
                new RegistrationFile(
                    site, endpoint(unit), unit.folder(), usedSince, Optional.empty()));
    abandoned =
        previous
            .filter(one -> one.own().filter(own -> own.state() != State.ACTIVE).isPresent())
            .map(RegistrationFile::folder)
            .filter(folder -> !folder.equals(unit.folder()));
    file.write(unit.instance());
  }

  private static String endpoint(ArchivingUnit unit) {
    return unit.archive().endpoint();
  }

  boolean isFor(ArchivingUnit unit, String site) {
    return file.site().equals(site) && file.folder().equals(unit.folder());
  }

  /** Returns false too while the registrations are unknown. */
  boolean mayWrite() {
    return stored.isPresent() && sets().mayWrite();
  }

  boolean isCopy() {
    return file.own().filter(own -> own.state() == State.COPY).isPresent();
  }

  /** Reads the records of a new listing. */
  void observe(ArchivingUnit unit, List<Place> registrations) {
    RegisteredSets found = reader.read(unit.ownRecords(), registrations, unit.context());
    var seen = new HashMap<SetRegistration, Instant>();
    found
        .foreign()
        .forEach(one ->
            seen.put(one, firstSeen.getOrDefault(one, stored.isEmpty() ? one.time() : unit.now())));
    firstSeen = seen;
    listed = registrations;
    stored = Optional.of(found);
    remember(unit, sets().own());
  }

  void list(ArchivingUnit unit) {
    observe(unit, unit.ownRecords().listRegistrations());
  }

  /** Writes the record that is due after the last observation. */
  void update(ArchivingUnit unit, Optional<SourceEpoch> epoch) {
    if (!sets().is(State.WAITING) || unit.hasElapsed(MAX_PAUSE, lastUpdate)) {
      waitingSince = unit.now();
    }
    lastUpdate = unit.now();
    epoch.ifPresent(one -> checkPromotion(unit, one));
    if (next(unit).isPresent()) {
      // Another unit of this set may have written since the last listing.
      list(unit);
      next(unit)
          .map(record -> followsUnregisteredSet(unit) ? record.unconfirmed() : record)
          .ifPresent(record -> publish(unit, record));
    }
    abandoned.ifPresent(folder -> withdraw(unit, folder));
    abandoned = Optional.empty();
  }

  /** An owner has no record if it is hibernated since 0.3.0, or the bucket has expired that. */
  private boolean followsUnregisteredSet(ArchivingUnit unit) {
    return sets().own().isEmpty()
        && sets().owner().isEmpty()
        && file.usedSince().isEmpty()
        && FolderCodec.decodeUnitCreation(unit.instance().settings())
            .filter(created -> unit.ownRecords().hasBackupBetween(Instant.EPOCH, created))
            .isPresent();
  }

  void takeOver(ArchivingUnit unit, long epoch) {
    list(unit);
    publish(unit, decide(unit).takeOver(epoch));
  }

  /** Returns the warning for a set that doesn't have its folder to itself. */
  Optional<String> conflict(ArchivingUnit unit) {
    var advice = new FolderAdvice(file.folder(), unit.instance().identity());
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    if (!mayWrite()) {
      return Optional.of(advice.forNonOwner(sets()));
    }
    return findLive(unit, sets().others())
        .map(advice::forOwner)
        .or(() -> findLive(unit, sets().unauthenticated()).map(_ -> advice.forUnauthenticated()))
        .or(() -> Optional.of(advice.forPausedRetention()).filter(_ -> needsConfirmation(unit)));
  }

  private boolean needsConfirmation(ArchivingUnit unit) {
    return !sets().mayDelete()
        && sets().own().flatMap(SetRegistration::unconfirmedSince).stream()
            .allMatch(since -> unit.hasElapsed(CONFIRMATION_GRACE_PERIOD, since));
  }

  private Optional<SetRegistration> findLive(ArchivingUnit unit, List<SetRegistration> records) {
    return records.stream()
        .filter(one -> sets().own().stream().noneMatch(own -> own.replaces(one)))
        .filter(one -> !unit.setId().equals(Optional.of(one.setId())))
        .filter(one -> !unit.hasElapsed(MAX_SILENCE, firstSeen.getOrDefault(one, one.time())))
        .findFirst();
  }

  private Optional<SetRegistration> next(ArchivingUnit unit) {
    DecideOwnership decide = decide(unit);
    if (decide.isNewEpoch(promotedEpoch)) {
      return Optional.of(decide.takeOver(promotedEpoch));
    }
    boolean isLost = !stored.flatMap(RegisteredSets::own).equals(file.own());
    return decide
        .next(Duration.between(waitingSince, unit.now()), file.usedSince())
        .or(() -> decide.renewAfter(Duration.ZERO).filter(_ -> isLost))
        .or(() ->
            findLive(unit, sets().unauthenticated())
                .flatMap(_ -> decide.renewAfter(DecideOwnership.CONFLICT_INTERVAL)));
  }

  /** A snapshot has the state of a promoted set too, so only the id in the claim proves it. */
  private void checkPromotion(ArchivingUnit unit, SourceEpoch epoch) {
    if (epoch.number() <= checkedEpoch
        || sets().others().isEmpty()
        || !decide(unit).isNewEpoch(epoch.number())
        || !unit.hasElapsed(CLAIM_RETRY_INTERVAL, lastClaimFailure)) {
      return;
    }
    try {
      if (epoch.isClaimedBySet().getAsBoolean()) {
        promotedEpoch = epoch.number();
      }
      checkedEpoch = epoch.number();
    } catch (PluginException e) {
      lastClaimFailure = unit.now();
      LOG.warn("The claim of this set's promotion can't be read: {}", e.getMessage());
    }
  }

  private void publish(ArchivingUnit unit, SetRegistration record) {
    FolderRecords records = unit.ownRecords();
    record.publish(records, unit.engineId(), unit.context());
    remember(unit, Optional.of(record));
    if (sets().foreign().findAny().isPresent()) {
      attempt(() -> records.announce(unit));
    }
    removeOutdated(records, file.site(), listed);
    list(unit);
  }

  /** The site's last listed record stays, because a reader may just have listed it too. */
  static void removeOutdated(FolderRecords records, String site, List<Place> listed) {
    List<Place> earlier = ofSite(site, listed);
    attempt(() -> earlier.stream().limit(Math.max(0, earlier.size() - 1)).forEach(records::remove));
  }

  /** Ends the owner's warning as soon as a copy has got its own folder. */
  private void withdraw(ArchivingUnit unit, Place folder) {
    attempt(() -> {
      FolderRecords records = unit.records(folder);
      ofSite(file.site(), records.listRegistrations()).forEach(records::remove);
      records.announce(unit);
    });
  }

  private static void attempt(Runnable change) {
    try {
      change.run();
    } catch (PluginException e) {
      LOG.debug("A write-once bucket refuses this optional change.", e);
    }
  }

  private static List<Place> ofSite(String site, List<Place> records) {
    return records.stream()
        .filter(place -> RegistrationReader.siteInName(place).equals(site))
        .toList();
  }

  private void remember(ArchivingUnit unit, Optional<SetRegistration> own) {
    if (!own.equals(file.own())) {
      file = file.withOwn(own);
      file.write(unit.instance());
    }
  }

  private RegisteredSets sets() {
    return stored.orElseThrow().withRemembered(file.own());
  }

  private DecideOwnership decide(ArchivingUnit unit) {
    return new DecideOwnership(
        sets(), file.site(), unit.setId().orElse(""), Cadence.CONTINUOUS, unit.now());
  }
}
