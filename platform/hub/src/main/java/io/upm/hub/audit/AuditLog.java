package io.upm.hub.audit;

import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.HubPermission;
import io.upm.hub.store.HubDatabase;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Writes an intent before each change, and its outcome afterwards. */
public final class AuditLog implements AuditTrail {
  private final HubDatabase database;
  private final AuditChain chain;
  private final ChangeFeed feed;
  private final HubAccess access;
  private final InstantSource clock;

  public AuditLog(HubDatabase database, ChangeFeed feed, HubAccess access, InstantSource clock) {
    this.database = database;
    this.chain = new AuditChain(database);
    this.feed = feed;
    this.access = access;
    this.clock = clock;
  }

  public void addRoutes(ApiRoutes routes, AccountDirectory accounts) {
    new AuditRoutes(database, chain, access, accounts).addTo(routes);
  }

  @Override
  public <T> T record(Caller caller, Intent intent, Supplier<T> change) {
    return run(caller, intent, _ -> change.get(), new Outcome(Outcome.State.SUCCEEDED, ""));
  }

  @Override
  public <T> T start(Caller caller, Intent intent, LongFunction<T> change) {
    return run(caller, intent, change, Outcome.RUNNING);
  }

  @Override
  public void report(long entry, Outcome outcome) {
    database.change(handle -> AuditChain.appendOutcome(handle, rowOf(entry, outcome)));
    announce();
  }

  private AuditRow rowOf(long entry, Outcome outcome) {
    return AuditRow.completion(
        clock.instant(),
        entry,
        AuditRow.OUTCOMES.getOrDefault(outcome.state(), AuditRow.STARTED),
        outcome.message());
  }

  private <T> T run(Caller caller, Intent intent, LongFunction<T> change, Outcome afterwards) {
    long entry = begin(caller, intent);
    T result;
    try {
      result = change.apply(entry);
    } catch (ApiProblem problem) {
      completeEventually(outcomeOf(entry, problem));
      problem.markAudited();
      throw problem;
    } catch (RuntimeException e) {
      // Its message was not written for users, and may have a secret.
      completeEventually(
          outcomeOf(
              entry,
              new ApiProblem(
                  ApiProblem.Reason.INTERNAL, "The hub had an internal error. See its log.")));
      throw e;
    }
    completeEventually(rowOf(entry, afterwards));
    return result;
  }

  @Override
  public long begin(Caller caller, Intent intent) {
    return chain.appendIntent(AuditRow.intent(clock.instant(), caller, intent));
  }

  @Override
  public void complete(long entry, @Nullable ApiProblem failure) {
    database.change(handle -> AuditChain.appendOutcome(handle, outcomeOf(entry, failure)));
    announce();
  }

  @Override
  public void recordFailure(Handle transaction, Caller caller, Intent intent, String message) {
    long entry =
        AuditChain.appendIntent(transaction, AuditRow.intent(clock.instant(), caller, intent));
    AuditChain.appendOutcome(transaction, rowOf(entry, new Outcome(Outcome.State.FAILED, message)));
    transaction.afterCommit(this::announce);
  }

  /** The change has been made, so its caller gets the result even while the store is down. */
  private void completeEventually(AuditRow row) {
    database.changeEventually(
        "the outcome \"%s\" of audit entry %d".formatted(row.outcome(), row.completes()),
        handle -> AuditChain.appendOutcome(handle, row));
    announce();
  }

  private void announce() {
    feed.publishStoreChange("audit", HubPermission.READ_AUDIT, List.of());
  }

  private AuditRow outcomeOf(long entry, @Nullable ApiProblem failure) {
    if (failure == null) {
      return AuditRow.completion(clock.instant(), entry, AuditRow.SUCCEEDED, "");
    }
    String outcome =
        switch (failure.reason()) {
          case FORBIDDEN, UNAUTHENTICATED -> AuditRow.DENIED;
          // The request may have reached the cluster.
          case CLUSTER_UNAVAILABLE -> AuditRow.STARTED;
          default -> HubDatabase.isUnknownOutcome(failure) ? AuditRow.STARTED : AuditRow.FAILED;
        };
    return AuditRow.completion(clock.instant(), entry, outcome, failure.detail());
  }

  @Override
  public List<PastChange> changesOf(String cluster, String project, String object, int limit) {
    try {
      return AuditSearch.changesMadeTo(cluster, project, object)
          .page(database, Long.MAX_VALUE, limit)
          .stream()
          .map(entry -> new PastChange(entry.time(), entry.user(), entry.action(), entry.summary()))
          .toList();
    } catch (ApiProblem e) {
      return List.of();
    }
  }
}
