package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.ownership.SetRegistration.State;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The newest registration of each site in a folder, as one site sees them. Has no side effects.
 *
 * @param unauthenticated those of other sites that no key verifies. They keep a newcomer out, which
 *     may be a copy with another key, but never displace a confirmed owner
 */
record RegisteredSets(
    Optional<SetRegistration> own,
    List<SetRegistration> others,
    List<SetRegistration> unauthenticated) {

  /** The volume's record counts if the bucket has lost it, as through a lifecycle rule. */
  RegisteredSets withRemembered(Optional<SetRegistration> remembered) {
    return remembered
            .filter(kept -> own.stream().allMatch(listed -> listed.serial() < kept.serial()))
            .isPresent()
        ? new RegisteredSets(remembered, others, unauthenticated)
        : this;
  }

  Stream<SetRegistration> all() {
    return Stream.concat(own.stream(), others.stream());
  }

  Stream<SetRegistration> foreign() {
    return Stream.concat(others.stream(), unauthenticated.stream());
  }

  /**
   * Returns the first of the active sets that no other one has replaced. Sets with different keys
   * have no common ranks, so among those, one that has answered this set comes first.
   */
  Optional<SetRegistration> owner() {
    return Stream.concat(
            unauthenticatedOwners()
                .filter(_ -> own.filter(SetRegistration::isConfirmedOwner).isEmpty()),
            all().filter(this::claimsFolder).sorted(SetRegistration.PRECEDENCE).limit(1))
        .min(Comparator.comparing(one -> own.filter(self -> self.replaces(one)).isPresent()));
  }

  private Stream<SetRegistration> unauthenticatedOwners() {
    return unauthenticated.stream().filter(this::claimsFolder);
  }

  private boolean claimsFolder(SetRegistration one) {
    return one.state() == State.ACTIVE
        && all().noneMatch(other -> other.state() == State.ACTIVE && other.replaces(one));
  }

  /** Silence doesn't prove that an owner is gone, so any doubt keeps the data. */
  boolean mayDelete() {
    return mayWrite()
        && own.stream().allMatch(SetRegistration::isConfirmedOwner)
        && unauthenticatedOwners().findAny().isEmpty();
  }

  boolean is(State state) {
    return own.filter(one -> one.state() == state).isPresent();
  }

  /** A folder without an owner is open, so that a new set doesn't wait for its registration. */
  boolean mayWrite() {
    return owner().isPresent() ? owner().equals(own) : !is(State.COPY);
  }
}
