package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.standby.SetRegistration.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The newest registration of each site in a folder, as one site sees them. Has no side effects.
 *
 * @param unauthenticated those of other sites that no key verifies. They are reported and answered,
 *     but never own the folder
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

  /** Returns the first of the active sets that no other one has replaced. */
  Optional<SetRegistration> owner() {
    List<SetRegistration> active = all().filter(one -> one.state() == State.ACTIVE).toList();
    return active.stream()
        .filter(one -> active.stream().noneMatch(other -> other.replaces(one)))
        .min(SetRegistration.PRECEDENCE);
  }

  boolean is(State state) {
    return own.filter(one -> one.state() == state).isPresent();
  }

  /** A folder without an owner is open, so that a new set doesn't wait for its registration. */
  boolean mayWrite() {
    return owner().isPresent() ? owner().equals(own) : !is(State.COPY);
  }
}
