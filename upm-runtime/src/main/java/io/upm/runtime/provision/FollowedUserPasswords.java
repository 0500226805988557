package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.records.standby.PasswordQuery;
import io.upm.runtime.connection.GeneratedPasswords;
import io.upm.runtime.connection.GeneratedSecrets;
import io.upm.runtime.connection.Login;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.topology.DeclaredPasswords;
import io.upm.spi.Password;
import io.upm.spi.action.ProvisionDescriptor;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Makes a DatabaseUser's password follow its data from one cluster to another.
 *
 * <ol>
 *   <li>A source's agents get each generated password before it is applied, and publish it.
 *   <li>A standby's generated Secret gets the published password that its server has.
 *   <li>After a promotion, a Secret is compared with the primary before it is applied, because the
 *       other set may have revoked its password. A generated one that differs gets the server's
 *       password, or a new one if that is unknown. Any other waits for the user.
 * </ol>
 */
final class FollowedUserPasswords {
  private final KubernetesClient client;
  private final GeneratedSecrets secrets;
  private final UnitPasswords units;
  private final RecentResults<ClientAccess.OnStandby> recent;

  /** A user's Secret, and the password in it. */
  private record UserSecret(Secret secret, Password password, boolean isGenerated) {
    String name() {
      return secret.getMetadata().getName();
    }
  }

  FollowedUserPasswords(
      KubernetesClient client, GeneratedSecrets secrets, UnitPasswords units, InstantSource clock) {
    this.client = client;
    this.secrets = secrets;
    this.units = units;
    this.recent = new RecentResults<>(clock, SecretKeys.SHORT_TTL);
  }

  GeneratedPasswords.RotationRequest rotationRequest(Declaration user, ProvisionedSet set) {
    if (set.isStandby()) {
      return GeneratedPasswords.RotationRequest.DISMISS;
    }
    return needsCheck(user, set)
        ? GeneratedPasswords.RotationRequest.POSTPONE
        : GeneratedPasswords.RotationRequest.APPLY;
  }

  ClientAccess.Preparation reconcile(Declaration user, ProvisionedSet set) {
    if (set.isStandby()) {
      // A recreated set counts its epochs from the start.
      return checkedEpoch(user).isPresent() ? annotate(user, Optional.empty()) : follow(user, set);
    }
    if (needsCheck(user, set)) {
      return checkAfterPromotion(user, set);
    }
    if (set.units().stream().anyMatch(units::answersQueries)) {
      read(user)
          .filter(UserSecret::isGenerated)
          .ifPresent(
              own -> units.ask(set.units(), query(PasswordQuery.Purpose.SHARE, user, set, own)));
    }
    return new ClientAccess.MayApply();
  }

  private boolean needsCheck(Declaration user, ProvisionedSet set) {
    return set.epoch() > 0
        && !checkedEpoch(user).equals(Optional.of(Long.toString(set.epoch())))
        && set.primary().filter(units::lacksQueries).isEmpty();
  }

  private ClientAccess.OnStandby follow(Declaration user, ProvisionedSet set) {
    Long generation = user.meta().getGeneration();
    return recent
        .find(user.object(), generation)
        .orElseGet(() -> {
          ClientAccess.OnStandby result =
              read(user)
                  .flatMap(own ->
                      units
                          .ask(set.units(), query(PasswordQuery.Purpose.CHECK, user, set, own))
                          .map(answer -> adopt(user, own, answer)))
                  .orElse(ClientAccess.OnStandby.NO_LOGIN);
          recent.put(user.object(), generation, result);
          return result;
        });
  }

  private ClientAccess.OnStandby adopt(
      Declaration user, UserSecret own, PasswordQuery.Answer answer) {
    Optional<Secret> usable =
        mayBeRevoked(user, answer)
            ? answer
                .current()
                .filter(_ -> own.isGenerated())
                .map(password -> replace(own, password.reveal()))
            : Optional.of(own.secret());
    String advice =
        own.isGenerated()
            ? ", or give both BackupStores the same encryptionKey. Otherwise a promotion generates a new password."
            : ". Otherwise this user is not applied after a promotion.";
    return new ClientAccess.OnStandby(
        usable.map(secret -> secret.getMetadata().getResourceVersion()),
        usable.isPresent()
            ? Optional.empty()
            : Optional.of(
                "Secret %s doesn't have the password that this user has in the data. If that lasts, copy the source's password into it%s"
                    .formatted(own.name(), advice)));
  }

  private ClientAccess.Preparation checkAfterPromotion(Declaration user, ProvisionedSet set) {
    Optional<UserSecret> found = read(user);
    if (found.isEmpty()) {
      return new ClientAccess.MustWait(DecideProvision.noPassword(user));
    }
    UserSecret own = found.get();
    Optional<PasswordQuery.Answer> answer =
        units.ask(
            set.primary().stream().toList(), query(PasswordQuery.Purpose.CHECK, user, set, own));
    if (answer.isEmpty()) {
      return waitUntil(
          "the primary has compared the user's password with Secret " + own.name(),
          "upm status " + user.spec().unitSet());
    }
    if (mayBeRevoked(user, answer.get())) {
      if (!own.isGenerated()) {
        return waitUntil(
            "Secret %s has the user's current password, because the previous primary may have revoked the one in it"
                .formatted(own.name()),
            "copy the password from the other cluster; or, to apply this Secret, run: kubectl annotate databaseuser/%s %s=%d --overwrite -n %s"
                .formatted(
                    user.meta().getName(),
                    Names.ANNOTATION_PASSWORD_EPOCH,
                    set.epoch(),
                    user.meta().getNamespace()));
      }
      replace(
          own,
          answer.get().current().map(Password::reveal).orElseGet(GeneratedPasswords::newPassword));
    }
    return annotate(user, Optional.of(Long.toString(set.epoch())));
  }

  /** A user that this cluster has created, and that the data lacks, was dropped by the other. */
  private static boolean mayBeRevoked(Declaration user, PasswordQuery.Answer answer) {
    return switch (answer.verdict()) {
      case CURRENT -> false;
      case DIFFERENT -> true;
      case NO_USER -> Optional.ofNullable(user.status()).map(ProvisionStatus::applied).isPresent();
    };
  }

  private Optional<UserSecret> read(Declaration user) {
    var where = user.password().orElseThrow();
    boolean namesSecret = ((DatabaseUserSpec) user.spec()).secretRef() != null;
    return secrets
        .find(user.object(), where.name())
        .flatMap(secret ->
            Login.password(secret, where.key())
                .map(Password::of)
                .or(() -> new DeclaredPasswords(client, user.meta().getNamespace()).password(where))
                .map(password ->
                    new UserSecret(
                        secret, password, !namesSecret && GeneratedSecrets.isGenerated(secret))));
  }

  private Secret replace(UserSecret own, String password) {
    return secrets.replaceValue(own.secret(), Names.KEY_PASSWORD, password);
  }

  private static PasswordQuery query(
      PasswordQuery.Purpose purpose, Declaration user, ProvisionedSet set, UserSecret own) {
    String host = user.identity(set.defaultHost()).path(ProvisionDescriptor.HOST).asText();
    return new PasswordQuery(purpose, user.name(), host, own.password());
  }

  private static Optional<String> checkedEpoch(Declaration user) {
    return Optional.ofNullable(user.meta().getAnnotations())
        .map(all -> all.get(Names.ANNOTATION_PASSWORD_EPOCH))
        .map(String::strip);
  }

  private ClientAccess.Preparation annotate(Declaration user, Optional<String> epoch) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("metadata")
        .putObject("annotations")
        .put(Names.ANNOTATION_PASSWORD_EPOCH, epoch.orElse(null));
    client.resource(user.object()).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    return new ClientAccess.ObjectChanged();
  }

  private static ClientAccess.Preparation waitUntil(String predicate, String unblock) {
    return new ClientAccess.MustWait(new ProvisionDecision.Blocker(predicate, unblock));
  }
}
