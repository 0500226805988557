package io.upm.hub.tickets;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.HubPermission;
import io.upm.hub.fleet.FleetServices;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;

/** Authorizes and audits the changes of approval rules and webhooks. */
record ApprovalSettings(FleetServices services) {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9._]{0,61}[a-z0-9])?");

  void requireManager(ApiCall call) {
    services.fleet().require(call.caller(), HubPermission.MANAGE_APPROVALS);
  }

  /** Returns the name in the request's path. An attempt without the permission is audited. */
  String authorize(ApiCall call, String action) {
    String name = call.path("id").strip().toLowerCase(Locale.ROOT);
    if (call.dryRun()) {
      requireManager(call);
    } else if (!services.fleet().allows(call.caller(), HubPermission.MANAGE_APPROVALS)) {
      audited(
          call,
          Intent.inHub(action, ShortText.cut(name, 63), "Manage approval rules and webhooks.", ""),
          () -> {
            requireManager(call);
            return true;
          });
    }
    if (!NAME.matcher(name).matches()) {
      throw ApiProblem.notAllowed(
          "id",
          name,
          "up to 63 letters, digits, dots, dashes and underscores, with a letter or digit at both ends");
    }
    return name;
  }

  void change(ApiCall call, Intent intent, Consumer<Handle> transaction) {
    audited(
        call,
        intent,
        () -> {
          services.database().change(transaction);
          return true;
        });
  }

  /** Audits a change whose failure is a result for its caller, and no error. */
  <T> T auditedWithOutcome(
      ApiCall call, Intent intent, Function<T, Outcome> outcome, Supplier<T> change) {
    T result =
        services
            .audit()
            .start(
                call.caller(),
                intent,
                entry -> {
                  T done = change.get();
                  services.audit().report(entry, outcome.apply(done));
                  return done;
                });
    services.feed().publishStoreChange(TicketFeatures.APPROVALS_KEY);
    return result;
  }

  <T> T audited(ApiCall call, Intent intent, Supplier<T> change) {
    T result = services.audit().record(call.caller(), intent, change);
    services.feed().publishStoreChange(TicketFeatures.APPROVALS_KEY);
    return result;
  }
}
