package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.manifest.SignedManifests;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.PluginException;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * The accidents of a log archive, in its folder {@code accidents/}.
 *
 * <p>Each writer appends to a page of its own, which is a manifest without objects. A page has at
 * most six hours, so few requests read even weeks of frequent accidents. Where a bucket refuses to
 * replace a page, its writer adds a version, and readers take the last one. An index lists the
 * days, because all versions may not fit in an agent's memory.
 *
 * @param archive the folder of the archived logs
 */
public record AccidentJournal(Place archive, ObjectStore store) {
  private static final String METHOD = "accidents";
  private static final String BRANCH = "branch";
  private static final String CUT = "cut";
  private static final int PAGE_ENTRIES = 1000;
  private static final int PAGE_HOURS = 6;
  private static final int PARALLEL_READS = 6;
  private static final Pattern PAGE_KEY =
      Pattern.compile("(.*)_(\\d{6})_(\\d{6})/" + Pattern.quote(BackupManifest.NAME));

  /**
   * Who appends.
   *
   * @param branch the part of the log's history that it reads, such as a timeline; letters, digits
   *     and hyphens. Two writers of one unit need different ones
   * @param keyId the key that authenticates its logs' manifests; empty for none
   */
  public record Author(String engine, Instance unit, String branch, String keyId) {}

  private record Page(String series, int number, int version) {
    String prefix() {
      return String.format(Locale.ROOT, "%s_%06d_%06d/", series, number, version);
    }

    Page next() {
      return new Page(series, number + 1, 0);
    }

    Page nextVersion() {
      return new Page(series, number, version + 1);
    }
  }

  /** Adds accidents. A repeated call adds nothing that a reader would see twice. */
  void append(AccidentBuffer added, Author author, Instant now) {
    String series =
        folder(dayOf(now))
            + now.atOffset(ZoneOffset.UTC).getHour() / PAGE_HOURS
            + "-"
            + author.unit().identity().unit()
            + "-"
            + author.branch();
    List<Page> pages = pages(series + "_");
    String entry = index() + dayOf(now) + "/";
    if (pages.isEmpty() && store.list(entry).isEmpty()) {
      store.publish(entry, manifest(Map.of(), author, now));
    }
    if (!pages.isEmpty() && extend(pages.getFirst(), added, author, now)) {
      return;
    }
    Page page = pages.isEmpty() ? new Page(series, 0, 0) : pages.getFirst().next();
    for (List<Accident> part :
        added.ranked().stream().gather(Gatherers.windowFixed(PAGE_ENTRIES)).toList()) {
      store.publish(page.prefix(), manifest(position(part, added.isCut(), author), author, now));
      page = page.next();
    }
  }

  /** Returns false if the page is full, or if a forged one could get a valid MAC this way. */
  private boolean extend(Page page, AccidentBuffer added, Author author, Instant now) {
    Optional<BackupManifest> stored =
        new RefusedManifests()
            .skipping(() -> store.manifest(page.prefix()))
            .flatMap(found -> found)
            .filter(found -> SignedManifests.hasMac(found) != author.keyId().isEmpty());
    if (stored.isEmpty()) {
      return false;
    }
    var all = new AccidentBuffer();
    RecoveryCodec.decodeAccidents(stored.get().position()).accidents().forEach(all::add);
    added.ranked().forEach(all::add);
    if (all.size() > PAGE_ENTRIES && all.countObjects() > PAGE_ENTRIES / 4) {
      return false;
    }
    all.cutTo(PAGE_ENTRIES);
    boolean isCut = all.isCut() || added.isCut() || stored.get().position().containsKey(CUT);
    replace(page, manifest(position(all.ranked(), isCut, author), author, now));
    return true;
  }

  private void replace(Page page, BackupManifest manifest) {
    if (page.version() == 0) {
      try {
        store.publish(page.prefix(), manifest);
        return;
      } catch (PluginException e) {
        if (e.kind() != PluginException.Kind.USER) {
          throw e;
        }
      }
    }
    store.publish(page.nextVersion().prefix(), manifest);
  }

  /**
   * Adds what was recorded since a time to a collector, starting with the newest day.
   *
   * @param isRestorable tests an accident with its {@link Author#branch}
   */
  public void read(
      Instant since, BiPredicate<String, Accident> isRestorable, AccidentCollector collector) {
    for (String day : days().reversed()) {
      if (day.compareTo(dayOf(since)) >= 0 && !readDay(day, isRestorable, collector)) {
        collector.noteMissingEntries(
            "The records of %s and earlier days were not all read, because that takes too long."
                .formatted(day));
        return;
      }
    }
  }

  private boolean readDay(
      String day, BiPredicate<String, Accident> isRestorable, AccidentCollector collector) {
    List<Page> pages = pages(folder(day));
    var refused = new RefusedManifests();
    int read = 0;
    try (var reads =
        new ParallelTransfers<>(
            pages.iterator(), PARALLEL_READS, page -> store.manifest(page.prefix()))) {
      for (; read < pages.size() && !collector.isOverdue(); read++) {
        Map<String, String> position =
            refused
                .skipping(reads::next)
                .flatMap(found -> found)
                .map(BackupManifest::position)
                .orElse(Map.of());
        RecoveryCodec.decodeAccidents(position).accidents().stream()
            .filter(one -> isRestorable.test(position.getOrDefault(BRANCH, ""), one))
            .forEach(collector::add);
        if (position.containsKey(CUT)) {
          collector.noteMissingEntries(
              "Some accidents were not recorded, because there were too many. The last ones of each object took precedence.");
        }
      }
    }
    refused
        .last()
        .ifPresent(e ->
            collector.noteMissingEntries(
                "Accidents of %s may be missing. %s".formatted(day, e.getMessage())));
    return read == pages.size();
  }

  /** Whether it has no records. */
  public boolean isEmpty() {
    return days().isEmpty();
  }

  /** Deletes the days that end before a time. */
  public void removeBefore(Instant time) {
    for (String day : days()) {
      if (day.compareTo(dayOf(time)) < 0) {
        store.remove(folder(day));
        store.remove(index() + day + "/");
      }
    }
  }

  /** Returns the last version of each page, newest first. */
  private List<Page> pages(String prefix) {
    var last = new LinkedHashMap<List<String>, Page>();
    for (String key : store.list(prefix).reversed()) {
      Matcher parts = PAGE_KEY.matcher(key);
      if (parts.matches()) {
        last.putIfAbsent(
            List.of(parts.group(1), parts.group(2)),
            new Page(
                parts.group(1),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3))));
      }
    }
    return List.copyOf(last.values());
  }

  private List<String> days() {
    return store.list(index()).stream()
        .map(key -> key.substring(index().length()).replace("/" + BackupManifest.NAME, ""))
        .filter(day -> day.matches("\\d{4}-\\d\\d-\\d\\d"))
        .toList();
  }

  private static String dayOf(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  private String index() {
    return folder(CatalogKeys.INDEX);
  }

  private String folder(String name) {
    return archive.below(METHOD).below(name).prefix();
  }

  private static Map<String, String> position(
      List<Accident> accidents, boolean isCut, Author author) {
    var position = new HashMap<>(RecoveryCodec.encode(new AccidentList(accidents, List.of())));
    position.put(BRANCH, author.branch());
    if (isCut) {
      position.put(CUT, "true");
    }
    return position;
  }

  private static BackupManifest manifest(Map<String, String> position, Author author, Instant now) {
    Instance.Identity unit = author.unit().identity();
    return new BackupManifest(
        BackupManifest.FORMAT,
        author.engine(),
        author.unit().version().toString(),
        METHOD,
        unit.namespace(),
        unit.set(),
        unit.unit(),
        now.toString(),
        now.toString(),
        position,
        Encoding.Compression.NONE,
        author.keyId(),
        List.of());
  }
}
