package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Database;
import io.upm.api.DatabaseSpec;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.api.TestManifests;
import io.upm.runtime.engine.Provision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Declared databases and users for tests. */
final class Declarations {
  static final Instant NOW = Instant.parse("2026-11-22T02:00:00Z");
  static final Provision PROVISION = new Provision("invite", "dismiss", "%");
  static final PrimaryUnit SOURCE = new PrimaryUnit(Optional.of("orders-0"), "");

  private Declarations() {}

  static Database database(String more) {
    var database = new Database();
    database.setMetadata(metadata("shelf").build());
    database.setSpec(spec(more, DatabaseSpec.class));
    return database;
  }

  /** Returns a user of UnitSet orders. {@code more} adds spec fields in YAML flow style. */
  static DatabaseUser user(String more) {
    var user = new DatabaseUser();
    user.setMetadata(metadata("app").build());
    user.setSpec(
        spec(
            "secretRef: {name: keys, key: app}" + (more.isEmpty() ? "" : ", " + more),
            DatabaseUserSpec.class));
    return user;
  }

  private static <T> T spec(String more, Class<T> type) {
    return TestManifests.SERIALIZATION.convertValue(
        TestManifests.tree("{unitSet: orders%s}".formatted(more.isEmpty() ? "" : ", " + more)),
        type);
  }

  private static ObjectMetaBuilder metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace("shop")
        .withUid("0123456789abcdef")
        .withGeneration(1L)
        .withCreationTimestamp(NOW.toString());
  }

  static DatabaseUser with(DatabaseUser user, @Nullable ProvisionStatus status) {
    user.setStatus(status);
    return user;
  }

  /** Marks the user as deleted long enough ago for it to be dropped. */
  static DatabaseUser leaving(DatabaseUser user) {
    user.getMetadata().setDeletionTimestamp(NOW.minus(ProvisionSpec.DROP_DELAY).toString());
    user.getMetadata().setFinalizers(List.of(Names.FINALIZER_DROP));
    return user;
  }

  static ProvisionView view(DatabaseUser user, GrpcCall... calls) {
    return view(user, SOURCE, "7", NOW, calls);
  }

  static ProvisionView view(
      DatabaseUser user, PrimaryUnit writer, String secretVersion, Instant now, GrpcCall... calls) {
    return new ProvisionView(
        Declaration.of(user),
        List.of(),
        true,
        Optional.of("acme"),
        Optional.of(PROVISION),
        writer,
        secretVersion.isEmpty() ? Optional.empty() : Optional.of(secretVersion),
        List.of(calls),
        List.of(),
        now);
  }

  static ProvisionView with(
      ProvisionView view, boolean declaredByOther, ProvisionView.Timing timing) {
    return new ProvisionView(
        view.declared(),
        view.problems(),
        view.setExists(),
        view.type(),
        view.provision(),
        view.primary(),
        view.secretVersion(),
        view.calls(),
        view.servers(),
        view.now(),
        declaredByOther,
        view.mayHaveSessions(),
        timing);
  }

  /** Records the pending call in the user's status, and returns the updated view. */
  static ProvisionView noted(ProvisionView view) {
    DatabaseUser user = (DatabaseUser) view.declared().object();
    user.setStatus(ProvisionReport.status(view, DecideProvision.decide(view)));
    return new ProvisionView(
        Declaration.of(user),
        view.problems(),
        view.setExists(),
        view.type(),
        view.provision(),
        view.primary(),
        view.secretVersion(),
        view.calls(),
        view.servers(),
        view.now(),
        view.declaredByOther(),
        view.mayHaveSessions(),
        view.timing());
  }

  /** Returns the call that is created for the view, in the given phase. */
  static GrpcCall call(
      ProvisionView view, GrpcCallStatus.Phase phase, int attempt, Map<String, String> values) {
    ProvisionCall order = DecideProvision.decide(view).order().orElseThrow();
    GrpcCall call = order.call(view);
    call.setStatus(
        new GrpcCallStatus(
            1L,
            phase,
            null,
            "it is said",
            view.now().toString(),
            phase.isTerminal() ? view.now().toString() : null,
            attempt,
            "operation",
            "1.0.0",
            null,
            values,
            List.of(),
            null,
            List.of()));
    return call;
  }

  static GrpcCall done(ProvisionView view) {
    return call(view, GrpcCallStatus.Phase.SUCCEEDED, 1, Map.of("account", "app@%"));
  }

  /** Returns the user with the status that it has once it is applied to the engine. */
  static DatabaseUser given(DatabaseUser user) {
    ProvisionView view = view(user);
    ProvisionView after = view(user, done(view));
    return with(user, ProvisionReport.status(after, DecideProvision.decide(after)));
  }
}
