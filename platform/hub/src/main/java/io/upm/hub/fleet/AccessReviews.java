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
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks a cluster what users may do, and caches the answers. An answer that is in use is renewed
 * before it expires, so that lists rarely wait for one.
 *
 * <p>While the cluster is unreachable or doesn't answer, its last answers hold, and anything else
 * is denied. The exception is that the hub's administrators may view its last rows, as the chart
 * lets them. The answers decide only what the hub shows: the API server authorizes each request
 * itself.
 */
public final class AccessReviews {
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(30);
  private static final Duration RENEW_AFTER = Duration.ofSeconds(20);

  /** The API server authorizes from a cache, so an answer soon after a change may predate it. */
  private static final Duration PROPAGATION = Duration.ofSeconds(1);

  /** How long a list waits for a cluster that answers nothing, if it has a previous answer. */
  private static final Duration STALL_WITH_ANSWER = Duration.ofSeconds(1);

  private static final Duration STALL_WITHOUT_ANSWER = Duration.ofSeconds(4);

  /** How long after its last use a right to view is kept current, in case of an outage. */
  private static final Duration GRANT_RETENTION = Duration.ofDays(7);

  private static final Duration ANSWER_RETENTION = Duration.ofMinutes(10);
  private static final int MAX_ANSWERS = 20_000;
  private static final int CONCURRENT_REVIEWS = 8;

  /**
   * A user's right to view a project, as the cluster last confirmed it.
   *
   * @param project empty for all projects
   */
  public record ViewGrant(String user, List<String> groups, String project, Instant lastUsed) {}

  private record Question(
      String user, List<String> groups, HubPermission permission, String project) {}

  private record Answer(boolean allowed, Instant time, Instant lastUsed) {}

  private final ClusterGateway gateway;
  private final BooleanSupplier reachable;
  private final Runnable announceExpiry;
  private final Map<Question, Answer> answers = new ConcurrentHashMap<>();
  private final Map<Question, CompletableFuture<Boolean>> pending = new ConcurrentHashMap<>();
  private final Semaphore reviews = new Semaphore(CONCURRENT_REVIEWS);
  private volatile Instant validFrom = Instant.EPOCH;

  /** When the cluster last answered, or was asked after having answered everything. */
  private volatile Instant lastProgress = Instant.EPOCH;

  /**
   * @param announceExpiry makes the hub's other replicas call {@link #expireHere}
   */
  AccessReviews(ClusterGateway gateway, BooleanSupplier reachable, Runnable announceExpiry) {
    this.gateway = gateway;
    this.reachable = reachable;
    this.announceExpiry = announceExpiry;
  }

  /**
   * Returns whether the caller has a permission. Unlike the methods for lists, it waits for a slow
   * cluster.
   *
   * @param project empty for all projects; ignored unless the permission's scope is a project
   */
  public boolean allows(Caller caller, HubPermission permission, String project) {
    Question question = question(caller, permission, project);
    askIfExpired(question).ifPresent(CompletableFuture::join);
    return lastAnswer(question);
  }

  /** Like {@link #allows}, but it doesn't wait for a cluster that has stopped answering. */
  boolean allowsPromptly(Caller caller, HubPermission permission, String project) {
    return !allowedOf(List.of(question(caller, permission, project))).isEmpty();
  }

  public boolean mayView(Caller caller, String project) {
    return allowsPromptly(caller, HubPermission.VIEW, "")
        || allowsPromptly(caller, HubPermission.VIEW, project);
  }

  /**
   * Whether the caller is more than a viewer. It doesn't wait for a cluster that has stopped
   * answering.
   */
  boolean maySeeData(Caller caller, String project) {
    return allowsPromptly(caller, HubPermission.DEVELOP, project)
        || allowsPromptly(caller, HubPermission.OPERATE, project);
  }

  /** Returns the projects in which the caller has a permission. */
  public Set<String> projectsWith(Caller caller, HubPermission permission, Set<String> projects) {
    if (allowsPromptly(caller, permission, "")) {
      return projects;
    }
    Set<Question> allowed =
        allowedOf(projects.stream().map(project -> question(caller, permission, project)).toList());
    return projects.stream()
        .filter(project -> allowed.contains(question(caller, permission, project)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the caller's permissions of one scope. */
  public List<HubPermission> permissions(Caller caller, HubPermission.Scope scope, String project) {
    List<HubPermission> all =
        Stream.of(HubPermission.values()).filter(one -> one.scope() == scope).toList();
    var allowed = new HashSet<HubPermission>();
    for (String place : List.of("", project)) {
      allowedOf(
              all.stream()
                  .filter(one -> !allowed.contains(one))
                  .map(one -> question(caller, one, place))
                  .toList())
          .forEach(question -> allowed.add(question.permission()));
    }
    return all.stream().filter(allowed::contains).toList();
  }

  /** Makes a role binding that the hub has changed take effect at once, on all replicas. */
  void expire() {
    expireHere();
    announceExpiry.run();
  }

  void expireHere() {
    validFrom = Instant.now().plus(PROPAGATION);
    pending.clear();
  }

  /** Whether reviews have gone unanswered for a while, although the cluster counts as reachable. */
  boolean isStalled() {
    return !pending.isEmpty() && lastProgress.plus(STALL_WITH_ANSWER).isBefore(Instant.now());
  }

  /**
   * Forgets unused answers, and asks again for the rights to view that are older than the given age
   * or than the last change of a role. So a right that was revoked doesn't return in an outage.
   */
  void confirmViewGrants(Duration maxAge) {
    Instant now = Instant.now();
    if (!reachable.getAsBoolean() || validFrom.isAfter(now)) {
      return;
    }
    answers.forEach((question, answer) -> {
      boolean grant = isViewGrant(question, answer);
      if (answer.lastUsed().plus(grant ? GRANT_RETENTION : ANSWER_RETENTION).isBefore(now)) {
        answers.remove(question, answer);
      } else if (grant && !isYoungerThan(maxAge, answer)) {
        var _ = ask(question, answer.lastUsed());
      }
    });
  }

  List<ViewGrant> viewGrants() {
    return answers.entrySet().stream()
        .filter(entry -> isViewGrant(entry.getKey(), entry.getValue()))
        .map(entry ->
            new ViewGrant(
                entry.getKey().user(),
                entry.getKey().groups(),
                entry.getKey().project(),
                entry.getValue().lastUsed()))
        .toList();
  }

  /** The grants count as expired, so they hold only until the cluster can be asked. */
  void restore(List<ViewGrant> grants) {
    grants.forEach(grant ->
        answers.putIfAbsent(
            new Question(grant.user(), grant.groups(), HubPermission.VIEW, grant.project()),
            new Answer(/* allowed= */ true, Instant.EPOCH, grant.lastUsed())));
  }

  private static boolean isViewGrant(Question question, Answer answer) {
    return question.permission() == HubPermission.VIEW && answer.allowed();
  }

  private static Question question(Caller caller, HubPermission permission, String project) {
    return new Question(
        caller.name(),
        caller.groups(),
        permission,
        permission.scope() == HubPermission.Scope.PROJECT ? project : "");
  }

  /** Asks all questions at the same time, and waits as long as the cluster keeps answering. */
  private Set<Question> allowedOf(Collection<Question> questions) {
    record Asked(Question question, CompletableFuture<Boolean> done) {}
    questions.stream()
        .flatMap(question -> askIfExpired(question).map(done -> new Asked(question, done)).stream())
        .toList()
        .forEach(asked ->
            awaitUnlessStalled(
                asked.done(),
                isYoungerThan(GRANT_RETENTION, answers.get(asked.question()))
                    ? STALL_WITH_ANSWER
                    : STALL_WITHOUT_ANSWER));
    return questions.stream().filter(this::lastAnswer).collect(Collectors.toSet());
  }

  private void awaitUnlessStalled(CompletableFuture<Boolean> done, Duration stall) {
    while (!done.isDone()) {
      long left = Duration.between(Instant.now(), lastProgress.plus(stall)).toMillis();
      if (left <= 0) {
        return;
      }
      done.copy().completeOnTimeout(false, left, TimeUnit.MILLISECONDS).join();
    }
  }

  private boolean lastAnswer(Question question) {
    Answer known = answers.get(question);
    if (known != null) {
      return known.allowed();
    }
    return !reachable.getAsBoolean()
        && question.permission() == HubPermission.VIEW
        && question.project().isEmpty()
        && question.groups().contains(Caller.ADMINISTRATORS);
  }

  /** Returns what to wait for; nothing if the last answer holds. */
  private Optional<CompletableFuture<Boolean>> askIfExpired(Question question) {
    Answer known = answers.get(question);
    if (isYoungerThan(RENEW_AFTER, known) || !reachable.getAsBoolean()) {
      return Optional.empty();
    }
    CompletableFuture<Boolean> done = ask(question, Instant.now());
    return isYoungerThan(TIME_TO_LIVE, known) ? Optional.empty() : Optional.of(done);
  }

  private boolean isYoungerThan(Duration age, @Nullable Answer answer) {
    return answer != null
        && answer.time().isAfter(validFrom)
        && answer.time().plus(age).isAfter(Instant.now());
  }

  /** Callers with the same question share one review. */
  private CompletableFuture<Boolean> ask(Question question, Instant lastUsed) {
    GatewayRequest request = toRequest(question);
    if (pending.isEmpty()) {
      lastProgress = Instant.now();
    }
    var done = new CompletableFuture<Boolean>();
    CompletableFuture<Boolean> running = pending.putIfAbsent(question, done);
    if (running != null) {
      return running;
    }
    Thread.startVirtualThread(() -> {
      reviews.acquireUninterruptibly();
      try {
        Instant asked = Instant.now();
        send(request).ifPresent(allowed -> store(question, new Answer(allowed, asked, lastUsed)));
      } finally {
        reviews.release();
        pending.remove(question, done);
        done.complete(true);
      }
    });
    return done;
  }

  private void store(Question question, Answer answer) {
    lastProgress = Instant.now();
    if (answers.size() >= MAX_ANSWERS) {
      // A missing answer counts as a denial, so dropping those changes no list that is in progress.
      answers.values().removeIf(old -> !old.allowed());
      if (answers.size() >= MAX_ANSWERS / 2) {
        answers.values().removeIf(old -> old.lastUsed().plus(TIME_TO_LIVE).isBefore(answer.time()));
      }
    }
    answers.merge(question, answer, (old, next) -> old.time().isAfter(next.time()) ? old : next);
  }

  private static GatewayRequest toRequest(Question question) {
    HubPermission permission = question.permission();
    ObjectNode attributes =
        HubJson.object()
            .put("verb", permission.verb())
            .put("group", permission.group())
            .put("resource", permission.resource())
            .put("namespace", question.project());
    return GatewayRequest.review(
        UserCluster.identity(question.user(), question.groups()), attributes);
  }

  private Optional<Boolean> send(GatewayRequest request) {
    if (!reachable.getAsBoolean()) {
      return Optional.empty();
    }
    try (GatewayResponse response = gateway.send(request)) {
      return response.succeeded()
          ? Optional.of(Boolean.parseBoolean(response.text()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
