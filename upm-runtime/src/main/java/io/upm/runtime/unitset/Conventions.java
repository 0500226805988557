package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.SecretSpec;
import io.upm.api.SecretSpec.CipherSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.validation.EngineRules;
import io.upm.runtime.validation.SecretRules;
import io.upm.runtime.validation.SetSubject;
import io.upm.spi.Problem;
import io.upm.spi.engine.Mode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What manifests for unit-operator say outside of their spec. Pure.
 *
 * @param mode that of the label, for a set that has had one by label from its beginning. It stays
 *     when the label goes. A set that runs without doesn't get one later, or an upgrade of UPM
 *     would change its mode
 * @param projectKey whether its passwords are encrypted with the key of its namespace's Project
 */
public record Conventions(Optional<String> mode, boolean projectKey) {
  static final Conventions NONE = new Conventions(Optional.empty(), false);

  static Conventions of(ObservedSet view, SetSubject subject) {
    return new Conventions(mode(view), isEncrypted(view, subject));
  }

  /** Of a label that came too late. */
  static Optional<String> note(ObservedSet view) {
    return labelled(view)
        .filter(_ -> !namesMode(view) && mode(view).isEmpty())
        .filter(mode -> !mode.topologyKind().isEmpty())
        .map(mode ->
            "the label %s chooses no mode for a set that began without: write spec.topology.mode: %s"
                .formatted(Names.LABEL_MODE, mode.name()));
  }

  private static Optional<String> mode(ObservedSet view) {
    if (namesMode(view)) {
      return Optional.empty();
    }
    Optional<String> had = view.units().stream().flatMap(unit -> had(unit).stream()).findFirst();
    return labelled(view)
        .map(Mode::name)
        .filter(_ -> view.units().isEmpty() || had.isPresent())
        .or(() -> had);
  }

  private static boolean namesMode(ObservedSet view) {
    UnitSetSpec spec = view.set().getSpec();
    return spec.topology() != null
        || spec.env().stream().anyMatch(one -> EngineRules.MODE_VARIABLE.equals(one.getName()));
  }

  /** A word that is no mode of the engine is a label like any other. */
  private static Optional<Mode> labelled(ObservedSet view) {
    Map<String, String> labels = view.set().getMetadata().getLabels();
    String word = plain(labels == null ? "" : labels.getOrDefault(Names.LABEL_MODE, ""));
    return view.engines().engine().stream()
        .flatMap(engine -> engine.descriptor().modes().stream())
        .filter(mode -> plain(mode.name()).equals(word))
        .findFirst();
  }

  private static String plain(String mode) {
    return mode.toLowerCase(Locale.ROOT).replace('-', '_');
  }

  /** The mode that a unit has by label. */
  static Optional<String> had(Unit unit) {
    return Optional.ofNullable(unit.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(Names.ANNOTATION_MODE_BY_LABEL));
  }

  /** Only passwords tell: a Secret with plain ones may hold other bytes beside them. */
  private static boolean isEncrypted(ObservedSet view, SetSubject subject) {
    SecretSpec secret = subject.spec().secret();
    List<String> users = SecretRules.users(subject);
    return secret != null
        && secret.cipher() == null
        && !users.isEmpty()
        && view.references().encrypted().containsAll(users);
  }

  /** The spec's Secret, with the key that it needs. */
  @Nullable SecretSpec secret(@Nullable SecretSpec given) {
    return projectKey && given != null
        ? new SecretSpec(given.name(), given.mountPath(), CipherSpec.OF_PROJECT)
        : given;
  }

  /** Why the set can't be carried out so. */
  Optional<Problem> problem(ObservedSet view) {
    CipherSpec key = CipherSpec.OF_PROJECT;
    SecretSpec secret = view.set().getSpec().secret();
    if (!projectKey
        || secret == null
        || view.references().secrets().getOrDefault(key.name(), Set.of()).contains(key.key())) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "spec.secret.name",
            secret.name(),
            ("a Secret with passwords as text; encrypted ones need their key, in the Secret \"%s\""
                    + " under \"%s\" or where spec.secret.cipher says")
                .formatted(key.name(), key.key())));
  }
}
