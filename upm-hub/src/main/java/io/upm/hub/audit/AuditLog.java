package io.upm.hub.audit;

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
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes an intent before each change, and its outcome afterwards. */
public final class AuditLog implements AuditTrail {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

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

  public void addRoutes(ApiRoutes routes) {
    new AuditRoutes(database, chain, access).addTo(routes);
  }

  @Override
  public <T> T record(Caller caller, Intent intent, Supplier<T> change) {
    long sequence = chain.append(AuditRow.intent(clock.instant(), caller, intent));
    T result;
    try {
      result = change.get();
    } catch (ApiProblem problem) {
      complete(sequence, outcomeOf(problem), problem.detail());
      throw problem;
    } catch (RuntimeException e) {
      // Its message was not written for users, and may have a secret.
      complete(sequence, AuditRow.FAILED, "The hub had an internal error. See its log.");
      throw e;
    }
    complete(sequence, AuditRow.SUCCEEDED, "");
    return result;
  }

  private static String outcomeOf(ApiProblem problem) {
    return switch (problem.reason()) {
      case FORBIDDEN, UNAUTHENTICATED -> AuditRow.DENIED;
      // The request may have reached the cluster.
      case CLUSTER_UNAVAILABLE -> AuditRow.STARTED;
      default -> AuditRow.FAILED;
    };
  }

  /** The change has been made, so its caller gets the result even if this row is lost. */
  private void complete(long sequence, String outcome, String message) {
    try {
      chain.append(AuditRow.completion(clock.instant(), sequence, outcome, message));
    } catch (ApiProblem e) {
      LOG.error(
          "The outcome \"{}\" of audit entry {} could not be written: {}",
          outcome,
          sequence,
          e.detail());
    }
    feed.publishStoreChange("audit", HubPermission.READ_AUDIT, List.of());
  }

  @Override
  public List<PastChange> changesOf(String cluster, String project, String object, int limit) {
    try {
      return AuditSearch.successfulChangesOf(cluster, project, object)
          .page(database, Long.MAX_VALUE, limit)
          .stream()
          .map(entry -> new PastChange(entry.time(), entry.user(), entry.action(), entry.summary()))
          .toList();
    } catch (ApiProblem e) {
      return List.of();
    }
  }
}
