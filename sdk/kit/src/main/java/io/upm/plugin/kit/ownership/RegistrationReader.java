package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.records.standby.FolderCodec;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the registrations in a folder. None is ever overwritten, so they work in a write-once
 * bucket, and each is fetched only once.
 */
final class RegistrationReader {
  /** Limits the requests that forged records cause. */
  private static final int MAX_SITES = 50;

  private static final int MAX_RECORDS_OF_SITE = 4;

  private final Map<Place, BackupManifest> fetched = new HashMap<>();

  /** Returns the unit's {@link SetRegistration#site}; empty under a runtime that names none. */
  static Optional<String> siteOf(Instance instance) {
    return FolderCodec.decodeClusterId(instance.settings())
        .or(() -> StandbyCodec.decodeSetId(instance.settings()));
  }

  /** A site's names sort by their serials. */
  static String nameOf(SetRegistration record, Instance author) {
    return String.format(
        Locale.ROOT, "%s_%012d_%d", record.site(), record.serial(), author.identity().ordinal());
  }

  static String siteInName(Place record) {
    return record.prefix().substring(record.parent().prefix().length()).split("_", 2)[0];
  }

  RegisteredSets read(FolderRecords records, List<Place> listed, ActionContext secret) {
    fetched.keySet().retainAll(Set.copyOf(listed));
    Map<String, List<Place>> bySite =
        listed.reversed().stream()
            .collect(
                Collectors.groupingBy(
                    RegistrationReader::siteInName, TreeMap::new, Collectors.toList()));
    String ownSite = siteOf(secret.instance()).orElseThrow();
    Optional<SetRegistration> own =
        newest(records, bySite.getOrDefault(ownSite, List.of()), secret);
    bySite.remove(ownSite);
    var others = new ArrayList<SetRegistration>();
    var unauthenticated = new ArrayList<SetRegistration>();
    for (List<Place> places : bySite.values().stream().limit(MAX_SITES).toList()) {
      newest(records, places, secret)
          .ifPresentOrElse(
              others::add, () -> fetch(records, places.getFirst()).ifPresent(unauthenticated::add));
    }
    return new RegisteredSets(own, others, unauthenticated);
  }

  private Optional<SetRegistration> newest(
      FolderRecords records, List<Place> places, ActionContext secret) {
    return places.stream()
        .limit(MAX_RECORDS_OF_SITE)
        .flatMap(place -> fetch(records, place).filter(_ -> isAccepted(place, secret)).stream())
        .findFirst();
  }

  private boolean isAccepted(Place place, ActionContext secret) {
    return Place.encryptionKey(secret).isEmpty()
        || (fetched.get(place) instanceof BackupManifest manifest
            && FolderRecords.isAuthentic(place, manifest, secret));
  }

  /** Skips a damaged record, because any writer of the bucket could stop the archiving with it. */
  private Optional<SetRegistration> fetch(FolderRecords records, Place place) {
    try {
      BackupManifest manifest =
          fetched.computeIfAbsent(
              place,
              _ ->
                  records
                      .read(place)
                      .orElseThrow(() ->
                          PluginException.retryable(
                              "The record %s was replaced while it was read.".formatted(place),
                              null)));
      return Optional.of(
              FolderRecords.decode(place, manifest, one -> SetRegistration.decode(one.position())))
          .filter(record -> record.site().equals(siteInName(place)));
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
