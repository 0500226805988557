package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.TokenBuckets;
import io.upm.hub.store.HubDatabase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Audits the changes of this package, and notifies those whom they affect. */
final class IdentityChanges {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityChanges.class);
  private static final int FAILED_LOGIN_BURST = 60;
  private static final Duration FAILED_LOGIN_INTERVAL = Duration.ofSeconds(10);

  /** The fields of a request that hold no secret. */
  private static final List<String> AUDITED_FIELDS =
      List.of("members", "groups", "disabled", "displayName");

  private final HubDatabase database;
  private final AuditTrail audit;
  private final ChangeFeed feed;
  private final HubAccess access;
  private final SignedInUsers users;
  private final TokenBuckets failedLogins;

  IdentityChanges(
      HubDatabase database,
      AuditTrail audit,
      ChangeFeed feed,
      HubAccess access,
      SignedInUsers users,
      InstantSource clock) {
    this.database = database;
    this.audit = audit;
    this.feed = feed;
    this.access = access;
    this.users = users;
    this.failedLogins = new TokenBuckets(FAILED_LOGIN_BURST, FAILED_LOGIN_INTERVAL, clock);
    // A session that another replica has ended must not be remembered during a store outage.
    feed.subscribeToStoreChanges(change -> {
      if (change.key().equals("users")) {
        users.forget(change.users());
      }
    });
  }

  /** Runs a transaction that changes the account which is the intent's object. */
  void apply(Caller caller, Intent intent, Consumer<Handle> transaction) {
    run(caller, intent, List.of(intent.object()), () -> database.change(transaction));
  }

  void run(Caller caller, Intent intent, Collection<String> affected, Runnable change) {
    var _ =
        audit.record(
            caller,
            intent,
            () -> {
              change.run();
              users.forget(affected);
              return true;
            });
    publish(affected);
  }

  /**
   * @param method how the user has signed in, such as "a password"
   * @param transaction returns the secret of the new session
   */
  String signIn(String name, String address, String method, Function<Handle, String> transaction) {
    String secret =
        audit.record(
            visitor(name, address),
            Intent.inHub("session.create", name, "Sign in with %s.".formatted(method), ""),
            () -> database.write(transaction));
    publish(List.of(name));
    return secret;
  }

  /** Anybody can cause these entries, so their rate is limited. */
  void recordFailedLogin(String name, String address, String method, String why) {
    if (failedLogins.tryTake("")) {
      recordRefusal(
          visitor(name, address),
          Intent.inHub("session.create", name, "Sign in with %s.".formatted(method), ""),
          new ApiProblem(Reason.FORBIDDEN, why));
    } else {
      LOG.warn("A login of {} from {} has failed, and was not audited: {}", name, address, why);
    }
  }

  /** Refuses a write of a caller who may not manage users, and audits the attempt. */
  void requireManager(ApiCall call, String action, String object) {
    try {
      access.require(call.caller(), HubPermission.MANAGE_USERS);
    } catch (ApiProblem problem) {
      if (problem.reason() == Reason.FORBIDDEN && !call.dryRun()) {
        recordRefusal(call.caller(), attempt(action, object), problem);
      }
      throw problem;
    }
  }

  void requireManager(Caller caller) {
    access.require(caller, HubPermission.MANAGE_USERS);
  }

  /** Refuses a write that was made for another version, and audits the attempt. */
  void requireVersion(ApiCall call, ObjectVersion current, String action, String object) {
    Intent attempt = attempt(action, object);
    String requested =
        AUDITED_FIELDS.stream()
            .filter(call.body()::has)
            .map(field -> field + ": " + call.body().get(field))
            .collect(Collectors.joining("\n"));
    audit.requireVersion(call, current, Intent.inHub(action, object, attempt.summary(), requested));
  }

  private static Intent attempt(String action, String object) {
    String summary =
        switch (action) {
          case "user.create" -> "Create user %s.";
          case "user.delete" -> "Delete user %s.";
          case "user.revoke" -> "End the sessions and revoke the tokens of %s.";
          case "group.change" -> "Set the members of group %s.";
          case "group.delete" -> "Delete group %s.";
          default -> "Change user %s.";
        };
    return Intent.inHub(action, object, summary.formatted(object), "");
  }

  void recordRefusal(Caller caller, Intent intent, ApiProblem refusal) {
    try {
      audit.refuse(caller, intent, refusal);
    } catch (ApiProblem e) {
      if (e.reason() == Reason.STORE_UNAVAILABLE) {
        LOG.warn("The refused {} of {} was not audited.", intent.action(), caller.name());
      }
    }
  }

  private void publish(Collection<String> affected) {
    feed.publishStoreChange("users", HubPermission.MANAGE_USERS, affected);
  }

  private static Caller visitor(String name, String address) {
    return new Caller(name, List.of(), SignedIn.VIA_SESSION, address);
  }
}
