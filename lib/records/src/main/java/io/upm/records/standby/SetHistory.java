package io.upm.records.standby;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The folders whose backups and logs make up a set's history. Has no side effects.
 *
 * <p>The history ends at the set's last term as the primary, or where planned switchovers lead from
 * there. It goes back through the predecessor of each term. So it never includes a set that has
 * only fenced this one, or that was detached from it.
 *
 * @param set the folder of the set, as {@code s3://bucket/folder/}
 * @param terms oldest first, and never empty
 * @param fencedBy the set whose forced promotion has ended the last term
 * @param drills the periods in which these folders got data that an attachment has discarded
 */
public record SetHistory(
    String set, List<Term> terms, Optional<String> fencedBy, List<Term> drills) {
  /** The parameter of a restore action that names {@link #set}. */
  public static final String PARAMETER = "history";

  /** Limits the requests for a folder's claims, and the length of a history. */
  public static final int MAX_CLAIMS = 200;

  /**
   * A period in which one set was the primary.
   *
   * @param until the set's later commits may not be part of the history
   */
  public record Term(String folder, Instant since, Instant until) {
    public boolean includes(Instant time) {
      return !time.isBefore(since) && !time.isAfter(until);
    }
  }

  /** Returns the history of a set that has always been the primary. */
  public static SetHistory alone(String set) {
    return new SetHistory(
        set, List.of(new Term(set, Instant.MIN, Instant.MAX)), Optional.empty(), List.of());
  }

  /**
   * Follows the claims, within the set's bucket.
   *
   * @param claims returns a folder's authenticated claims in key order, or empty if it is
   *     unreadable
   */
  public static SetHistory of(String set, Function<String, Optional<List<StoredClaim>>> claims) {
    return new ClaimChain(set, claims).follow();
  }

  /** Returns each folder once. */
  public List<String> folders() {
    return terms.stream().map(Term::folder).distinct().toList();
  }

  /**
   * Whether the newest claim gives the primary role to another set. A new primary can read that
   * before it has published its own claim, and must then record no gaps.
   */
  public boolean endsInOtherSet() {
    return fencedBy.isPresent() || !terms.getLast().folder().equals(set);
  }

  public boolean crossesFolders() {
    return terms.stream().anyMatch(term -> !term.folder().equals(set));
  }

  /** Whether the history differs from what the set's own folder contains. */
  public boolean differsFromFolder() {
    return crossesFolders() || !drills.isEmpty();
  }

  /** Whether what a folder got at a time is left over from a drill that has ended. */
  public boolean isFromDrill(String folder, Instant time) {
    return drills.stream()
        .anyMatch(
            one -> one.folder().equals(folder) && one.includes(time) && time.isBefore(one.until()));
  }

  /** Whether what a folder got at a time belongs to the history. */
  public boolean includes(String folder, Instant time) {
    return !isFromDrill(folder, time)
        && terms.stream().anyMatch(term -> term.folder().equals(folder) && term.includes(time));
  }

  /**
   * Returns the term whose logs lead to a time. The set itself can also restore those of its
   * commits that a forced promotion has left behind.
   */
  public Term termAt(Instant time) {
    for (int index = 0; index < terms.size() - 1; index++) {
      Term term = terms.get(index);
      if (!time.isAfter(term.folder().equals(set) ? terms.get(index + 1).since() : term.until())) {
        return term;
      }
    }
    return terms.getLast();
  }

  /** Whether a restore to a time can start from the backup that a folder got at an earlier one. */
  public boolean leadsTo(Instant target, String folder, Instant backup) {
    Term term = termAt(target);
    return includes(folder, backup)
        || (term.folder().equals(folder)
            && term.equals(termAt(backup))
            && !isFromDrill(folder, backup));
  }
}
