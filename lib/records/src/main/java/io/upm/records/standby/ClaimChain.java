package io.upm.records.standby;

import io.upm.records.standby.SetHistory.Term;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds a {@link SetHistory}. A term starts with a set's own claim, and epochs strictly increase
 * along a history, so both walks end. Each folder is read once.
 */
final class ClaimChain {
  private final String set;
  private final Function<String, Optional<List<StoredClaim>>> reader;
  private final Map<String, Optional<List<StoredClaim>>> folders = new HashMap<>();

  ClaimChain(String set, Function<String, Optional<List<StoredClaim>>> reader) {
    this.set = set;
    this.reader = reader;
  }

  SetHistory follow() {
    StoredClaim last = walk(keptTermBefore(set, Long.MAX_VALUE), this::successorOf).getLast();
    var terms = new ArrayList<Term>();
    Instant until = nextOwnTerm(last.claim()).map(StoredClaim::since).orElse(Instant.MAX);
    List<StoredClaim> chain = walk(last, this::predecessorOf);
    for (StoredClaim term : chain) {
      terms.addFirst(new Term(term.claim().primary(), term.since(), until));
      Instant fork = term.claim().predecessor().isPresent() ? term.forkedAt() : term.since();
      until = fork.isBefore(until) ? fork : until;
    }
    return new SetHistory(
        set,
        List.copyOf(terms),
        endOf(last.claim()).filter(end -> !end.isHandover()).map(PrimaryClaim::primary),
        Stream.concat(Stream.of(set), terms.stream().map(Term::folder))
            .distinct()
            .flatMap(folder -> drillsIn(folder, chain).stream())
            .toList());
  }

  /** A standby writes nothing, so a drill's period lasts until the set's next real term. */
  private List<Term> drillsIn(String folder, List<StoredClaim> chain) {
    var drills = new ArrayList<Term>();
    Instant until = Instant.MAX;
    for (StoredClaim term : termsOf(folder).toList().reversed()) {
      if (hasRejoined(term.claim()) && !chain.contains(term)) {
        drills.addFirst(new Term(folder, term.since(), until));
      } else {
        until = term.since();
      }
    }
    return drills;
  }

  /** A drill no longer counts once the set is a standby again. */
  private StoredClaim keptTermBefore(String folder, long epoch) {
    StoredClaim term = termBefore(folder, epoch);
    while (hasRejoined(term.claim())) {
      term = termBefore(folder, term.claim().epoch());
    }
    return term;
  }

  /** Unlike the claim of a forced promotion, that of an attachment has no set id. */
  private boolean hasRejoined(PrimaryClaim term) {
    return term.detachedFrom().isPresent()
        && endOf(term).filter(end -> !end.isHandover() && end.setId().isEmpty()).isPresent();
  }

  private static List<StoredClaim> walk(
      StoredClaim start, Function<PrimaryClaim, Optional<StoredClaim>> step) {
    return Stream.iterate(
            Optional.of(start), Optional::isPresent, at -> step.apply(at.orElseThrow().claim()))
        .limit(SetHistory.MAX_CLAIMS)
        .flatMap(Optional::stream)
        .toList();
  }

  /** After a forced promotion, the walk goes on only if the fenced set got its role back. */
  private Optional<StoredClaim> successorOf(PrimaryClaim term) {
    return endOf(term)
        .filter(PrimaryClaim::isHandover)
        .flatMap(end ->
            termsOf(end.primary()).filter(own -> own.claim().epoch() == end.epoch()).findFirst())
        .or(() -> nextOwnTerm(term).filter(own -> own.claim().detachedFrom().isEmpty()));
  }

  private Optional<StoredClaim> predecessorOf(PrimaryClaim term) {
    return term.predecessor()
        .or(() -> handedOverBy(term))
        .filter(other -> read(other).isPresent())
        .map(other -> termBefore(other, term.epoch()))
        .or(() -> Optional.of(keptTermBefore(term.primary(), term.epoch())))
        .filter(_ -> term.epoch() > 0);
  }

  /** A claim of 0.3.0 names no predecessor, but a known folder may have the handover. */
  private Optional<String> handedOverBy(PrimaryClaim term) {
    return Stream.concat(Stream.of(set), claimsIn(term.primary()).map(PrimaryClaim::primary))
        .filter(other -> term.epoch() > 0 && !term.names(other))
        .filter(other ->
            claimsIn(other)
                .filter(claim -> claim.epoch() == term.epoch() && claim.names(term.primary()))
                .anyMatch(PrimaryClaim::isHandover))
        .findFirst();
  }

  /** Of several claims with one epoch, the last in key order holds. */
  private Optional<PrimaryClaim> endOf(PrimaryClaim term) {
    return claimsIn(term.primary())
        .filter(claim -> claim.epoch() > term.epoch())
        .reduce((first, next) -> next.epoch() <= first.epoch() ? next : first)
        .filter(claim -> !claim.names(term.primary()));
  }

  private Optional<StoredClaim> nextOwnTerm(PrimaryClaim term) {
    return termsOf(term.primary()).filter(own -> own.claim().epoch() > term.epoch()).findFirst();
  }

  /** A set without a claim is the primary at epoch 0. */
  private StoredClaim termBefore(String folder, long epoch) {
    return termsOf(folder)
        .filter(own -> own.claim().epoch() < epoch)
        .reduce(
            new StoredClaim(PrimaryClaim.withoutHandover(0, folder), Instant.MIN, Instant.MIN),
            (_, later) -> later);
  }

  private Stream<StoredClaim> termsOf(String folder) {
    return read(folder).orElse(List.of()).stream()
        .filter(stored -> stored.claim().names(folder) && stored.claim().epoch() > 0);
  }

  private Stream<PrimaryClaim> claimsIn(String folder) {
    return read(folder).orElse(List.of()).stream().map(StoredClaim::claim);
  }

  /** The claims in a copy of a bucket still name the original. */
  private Optional<List<StoredClaim>> read(String folder) {
    String bucket = set.substring(0, set.indexOf('/', "s3://".length()) + 1);
    boolean isFolder = folder.matches("[ -~]+/[-a-z0-9]+/[-a-z0-9]+/") && !folder.contains("/../");
    return isFolder && folder.startsWith(bucket)
        ? folders.computeIfAbsent(folder, reader)
        : Optional.empty();
  }
}
