package io.upm.hub.tickets;

import io.upm.hub.api.AccountDirectory.Account;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.hub.fleet.AccessReviews;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.MessageLiterals;
import io.upm.hub.workflows.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the accounts, rights, labels and rules that decisions on tickets depend on. It remembers
 * them, so each request has its own. A cluster that doesn't answer in time grants nothing.
 */
final class TicketAccess {
  /** A list must not wait for a cluster whose outage has not been noticed yet. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private record Question(Caller caller, HubPermission permission, String place) {}

  private final FleetServices services;
  private final Duration timeout;
  private final Map<String, FleetCluster> clusters;
  private final Set<String> silentClusters = ConcurrentHashMap.newKeySet();
  private final Map<Question, Boolean> answers = new HashMap<>();
  private final Map<String, Optional<Account>> accounts = new HashMap<>();
  private @Nullable List<ApprovalRule> rules;

  private TicketAccess(FleetServices services, Duration timeout) {
    this.services = services;
    this.timeout = timeout;
    this.clusters =
        services.fleet().all().stream()
            .collect(Collectors.toMap(FleetCluster::name, cluster -> cluster));
  }

  static TicketAccess forTicket(FleetServices services) {
    return new TicketAccess(services, TIMEOUT);
  }

  static TicketAccess forList(FleetServices services) {
    return new TicketAccess(services, LIST_TIMEOUT);
  }

  Account accountOf(Caller caller) {
    return find(caller.name())
        .orElseThrow(
            () -> new ApiProblem(Reason.UNAUTHENTICATED, "Your account was disabled or deleted."));
  }

  private Optional<Account> find(String name) {
    return accounts.computeIfAbsent(name, services.accounts()::byName);
  }

  /** Returns what the current rules and labels ask of these changes. */
  List<Requirement> requirementsOf(List<ChangeFacts> changes, Instant requested) {
    if (rules == null) {
      rules = services.database().read(RuleTable::all);
    }
    return Requirement.of(rules, changes, this::labelsOf, requested);
  }

  /** Reads only from memory. */
  TargetLabels labelsOf(TicketTarget target) {
    FleetCluster cluster = clusters.get(target.cluster());
    if (cluster == null) {
      return TargetLabels.NONE;
    }
    var project = cluster.projects().get(target.project());
    return new TargetLabels(cluster.labels(), project == null ? Map.of() : project.labels());
  }

  /** A ticket that is closed shows what it was asked, and not what later rules would ask. */
  TicketStanding standingOf(Ticket ticket) {
    Ticket.User requester = ticket.request().requester();
    List<Requirement> stored = ticket.scope().requirements();
    return new TicketStanding(
        ticket,
        ticket.staysOpen() || ticket.status().state() == RunState.FAILED
            ? Requirement.union(
                stored, requirementsOf(ticket.scope().changes(), ticket.request().created()))
            : stored,
        ticket.decisions().approvals().stream()
            .flatMap(user -> find(user.name()).stream())
            .map(account -> deciderFor(ticket, account))
            .toList(),
        find(requester.name()).filter(account -> account.id().equals(requester.id())).isPresent(),
        services.clock().instant());
  }

  /** Returns what a ticket waits for now. Its run checks that only once a minute. */
  String messageOf(Ticket ticket) {
    RunState state = ticket.status().state();
    if (state != RunState.AWAITING_APPROVAL && state != RunState.AWAITING_WINDOW) {
      return ticket.status().message();
    }
    TicketStanding standing = standingOf(ticket);
    return standing
        .whyRequesterCannotAct()
        .orElseGet(() ->
            standing.awaitsApproval() && unreachableClusterOf(ticket).isEmpty()
                ? standing.verdict().message()
                : ticket.status().message());
  }

  DecidingUser deciderFor(Ticket ticket, Account account) {
    boolean sees = mayInAll(account.caller(), HubPermission.VIEW, ticket);
    return new DecidingUser(
        account, sees, sees && mayInAll(account.caller(), HubPermission.OWN, ticket));
  }

  /** Returns a registered cluster of the ticket whose labels and rights can't be checked now. */
  Optional<String> unreachableClusterOf(Ticket ticket) {
    return ticket.targets().stream()
        .flatMap(target -> Stream.ofNullable(clusters.get(target.cluster())))
        .filter(cluster -> !cluster.isReachable() || silentClusters.contains(cluster.name()))
        .map(FleetCluster::name)
        .findFirst();
  }

  /**
   * Returns those of the places that the caller may view. All clusters are asked at the same time.
   *
   * @param places as {@code CLUSTER/PROJECT}
   */
  Set<String> viewable(Caller caller, List<String> places) {
    Map<String, Set<String>> projects =
        places.stream()
            .map(place -> place.split("/", 2))
            .collect(
                Collectors.groupingBy(
                    parts -> parts[0], Collectors.mapping(parts -> parts[1], Collectors.toSet())));
    return ClusterFleet.inParallel(
            projects.entrySet(),
            entry ->
                projectsWith(caller, HubPermission.VIEW, entry.getKey(), entry.getValue()).stream()
                    .map(project -> entry.getKey() + "/" + project))
        .stream()
        .flatMap(Function.identity())
        .collect(Collectors.toSet());
  }

  /** A run's messages can quote an action's error, and with it the data of any target. */
  boolean maySeeData(Caller caller, Ticket ticket) {
    return mayInAll(caller, HubPermission.DEVELOP, ticket)
        || mayInAll(caller, HubPermission.OPERATE, ticket);
  }

  String visibleMessage(Caller caller, Ticket ticket, String message) {
    String masked = MessageLiterals.mask(message);
    return masked.equals(message) || maySeeData(caller, ticket) ? message : masked;
  }

  private boolean mayInAll(Caller caller, HubPermission permission, Ticket ticket) {
    return ticket.targets().stream()
        .allMatch(target ->
            answers.computeIfAbsent(
                new Question(caller, permission, target.place()),
                _ ->
                    !projectsWith(caller, permission, target.cluster(), Set.of(target.project()))
                        .isEmpty()));
  }

  /** The tickets of a removed cluster belong to those who manage clusters. */
  private Set<String> projectsWith(
      Caller caller, HubPermission permission, String clusterName, Set<String> projects) {
    FleetCluster cluster = clusters.get(clusterName);
    if (cluster == null) {
      return askInTime(
          services.fleet().local(),
          reviews ->
              reviews.allows(caller, HubPermission.MANAGE_CLUSTERS, "") ? projects : Set.of());
    }
    return askInTime(cluster, reviews -> reviews.projectsWith(caller, permission, projects));
  }

  private Set<String> askInTime(
      FleetCluster cluster, Function<AccessReviews, Set<String>> question) {
    if (silentClusters.contains(cluster.name())) {
      return Set.of();
    }
    var answer = new FutureTask<>(() -> question.apply(cluster.reviews()));
    Thread.startVirtualThread(answer);
    try {
      return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException e) {
      // The question goes on, so that a later request finds its answer in the cache.
    }
    silentClusters.add(cluster.name());
    return Set.of();
  }
}
