package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.link.ClusterGateway;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks a cluster what users may do, and caches the answers. While the cluster is unreachable, its
 * last answers hold, and anything else is denied.
 */
public final class AccessReviews {
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(30);

  /** The API server authorizes from a cache, so an answer soon after a change may predate it. */
  private static final Duration PROPAGATION = Duration.ofSeconds(1);

  private static final int MAX_ANSWERS = 20_000;
  private static final int CONCURRENT_REVIEWS = 8;

  private record Question(
      String user, List<String> groups, HubPermission permission, String project) {}

  private record Answer(boolean allowed, Instant time) {}

  private final ClusterGateway gateway;
  private final BooleanSupplier reachable;
  private final Map<Question, Answer> answers = new ConcurrentHashMap<>();
  private final Semaphore reviews = new Semaphore(CONCURRENT_REVIEWS);
  private volatile Instant validFrom = Instant.EPOCH;

  AccessReviews(ClusterGateway gateway, BooleanSupplier reachable) {
    this.gateway = gateway;
    this.reachable = reachable;
  }

  /**
   * Returns whether the caller has a permission.
   *
   * @param project empty for all projects; ignored unless the permission's scope is a project
   */
  public boolean allows(Caller caller, HubPermission permission, String project) {
    Question question = question(caller, permission, project);
    Answer known = answers.get(question);
    if (isCurrent(known) || !reachable.getAsBoolean()) {
      return known != null && known.allowed();
    }
    Instant asked = Instant.now();
    Optional<Boolean> allowed = ask(question);
    if (answers.size() >= MAX_ANSWERS) {
      answers.clear();
    }
    allowed.ifPresent(value -> answers.put(question, new Answer(value, asked)));
    return allowed.orElse(known != null && known.allowed());
  }

  public boolean mayView(Caller caller, String project) {
    return allows(caller, HubPermission.VIEW, "") || allows(caller, HubPermission.VIEW, project);
  }

  /** Returns the projects in which the caller has a permission. */
  public Set<String> projectsWith(Caller caller, HubPermission permission, Set<String> projects) {
    if (allows(caller, permission, "")) {
      return projects;
    }
    ClusterFleet.inParallel(
        projects.stream()
            .filter(project -> !isCurrent(answers.get(question(caller, permission, project))))
            .toList(),
        project -> allows(caller, permission, project));
    return projects.stream()
        .filter(project ->
            Optional.ofNullable(answers.get(question(caller, permission, project)))
                .filter(Answer::allowed)
                .isPresent())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the caller's permissions of one scope. */
  public List<HubPermission> permissions(Caller caller, HubPermission.Scope scope, String project) {
    return Stream.of(HubPermission.values())
        .filter(one -> one.scope() == scope)
        .filter(one -> allows(caller, one, "") || allows(caller, one, project))
        .toList();
  }

  /** Makes a role binding that the hub has changed take effect at once. */
  void expire() {
    validFrom = Instant.now().plus(PROPAGATION);
  }

  private static Question question(Caller caller, HubPermission permission, String project) {
    return new Question(
        caller.name(),
        caller.groups(),
        permission,
        permission.scope() == HubPermission.Scope.PROJECT ? project : "");
  }

  private boolean isCurrent(@Nullable Answer answer) {
    return answer != null
        && answer.time().isAfter(validFrom)
        && answer.time().plus(TIME_TO_LIVE).isAfter(Instant.now());
  }

  private Optional<Boolean> ask(Question question) {
    HubPermission permission = question.permission();
    ObjectNode attributes =
        HubJson.object()
            .put("verb", permission.verb())
            .put("group", permission.group())
            .put("resource", permission.resource())
            .put("namespace", question.project());
    reviews.acquireUninterruptibly();
    try (GatewayResponse response =
        gateway.send(
            GatewayRequest.review(
                UserCluster.identity(question.user(), question.groups()), attributes))) {
      return response.succeeded()
          ? Optional.of(Boolean.parseBoolean(response.text()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } finally {
      reviews.release();
    }
  }
}
