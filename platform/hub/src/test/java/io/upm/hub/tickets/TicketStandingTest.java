package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.AccountDirectory.Account;
import io.upm.hub.api.Caller;
import io.upm.hub.workflows.run.RunState;
import io.upm.hub.workflows.run.RunSupervisor.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TicketStandingTest {
  private static final Instant NOW = TicketSamples.NOW;
  private static final Instant LATER = NOW.plusSeconds(60);
  private static final Requirement OWNER =
      new Requirement("owner", 1, null, null, /* allowEmergency= */ true);
  private static final Requirement TWO_DBAS =
      new Requirement("dbas", 2, "dba", null, /* allowEmergency= */ true);
  private static final Ticket TICKET = TicketSamples.ticket("ada", "Restart", TicketSamples.ORDERS);
  private static final DecidingUser BOB = decider("id-bob", "bob", Instant.EPOCH, Instant.EPOCH);
  private static final DecidingUser EVE = decider("id-eve", "eve", Instant.EPOCH, Instant.EPOCH);

  private static DecidingUser decider(String id, String name, Instant provisioned, Instant joined) {
    return new DecidingUser(
        new Account(
            id,
            new Caller(name, List.of("dba"), "session", ""),
            Instant.EPOCH,
            provisioned,
            Map.of("dba", joined)),
        /* seesTargets= */ true,
        /* ownsTargets= */ true);
  }

  private static TicketStanding standing(Ticket ticket, Instant now, Requirement... requirements) {
    return new TicketStanding(
        ticket, List.of(requirements), List.of(BOB, EVE), /* requesterIsEnabled= */ true, now);
  }

  private static Requirement windowOnly(String spec) {
    return new Requirement(
        "night", 0, null, TicketSamples.window(spec), /* allowEmergency= */ true);
  }

  /**
   * Even approvals that are in the ticket count only if they come from enough independent users.
   */
  @Test
  void proceedsExactlyIfEnoughIndependentUsersHaveApproved() {
    var random = new Random(44);
    List<DecidingUser> dependent =
        List.of(
            decider("id-ada", "ada", Instant.EPOCH, Instant.EPOCH),
            decider("id-recreated", "ADA", Instant.EPOCH, Instant.EPOCH),
            decider("id-ada", "renamed", Instant.EPOCH, Instant.EPOCH),
            decider("id-new", "new", LATER, Instant.EPOCH),
            decider("id-joined", "joined", Instant.EPOCH, LATER),
            new DecidingUser(
                decider("id-blind", "blind", Instant.EPOCH, Instant.EPOCH).account(),
                /* seesTargets= */ false,
                /* ownsTargets= */ false));
    List<DecidingUser> all = Stream.concat(dependent.stream(), Stream.of(BOB, EVE)).toList();
    for (int round = 0; round < 2000; round++) {
      List<DecidingUser> signers =
          random.ints(random.nextInt(10), 0, all.size()).mapToObj(all::get).toList();
      Ticket ticket = TICKET;
      for (DecidingUser signer : signers) {
        ticket = ticket.approvedBy(signer.user());
      }
      var standing =
          new TicketStanding(
              ticket, List.of(OWNER, TWO_DBAS), signers, /* requesterIsEnabled= */ true, LATER);

      assertThat(standing.verdict().kind() == Verdict.Kind.PROCEED)
          .as("%s", signers)
          .isEqualTo(signers.contains(BOB) && signers.contains(EVE));
    }
    for (TicketStanding.Decision decision : TicketStanding.Decision.values()) {
      Ticket ticket = decision == TicketStanding.Decision.REVIEW ? emergency() : TICKET;
      assertThat(
              all.stream()
                  .filter(one -> standing(ticket, LATER, TWO_DBAS).whyNot(decision, one).isEmpty()))
          .extracting(one -> one.user().name())
          .isEqualTo(
              decision == TicketStanding.Decision.REVIEW
                  ? List.of("joined", "bob", "eve")
                  : List.of("bob", "eve"));
    }
  }

  @Test
  void anApprovalBelongsToOneAccountPlanAndStage() {
    Ticket approved = TICKET.approvedBy(BOB.user());
    Ticket.Scope scope = approved.scope();

    assertThat(standing(approved, LATER, OWNER).verdict().kind()).isEqualTo(Verdict.Kind.PROCEED);
    assertThat(
            List.of(
                TICKET.approvedBy(new Ticket.User("id-deleted", "bob")),
                approved.replanned(new Ticket.Scope("d2", 0, scope.changes(), List.of()), LATER),
                approved.replanned(new Ticket.Scope("d1", 1, scope.changes(), List.of()), LATER)))
        .allMatch(ticket ->
            standing(ticket, LATER, OWNER).verdict().kind() == Verdict.Kind.AWAIT_APPROVAL);
  }

  @Test
  void waitsForAllWindowsAndThenExpires() {
    Requirement nights = windowOnly("{'from':'22:00','to':'04:00'}");
    Requirement weekend = windowOnly("{'days':['sat'],'from':'00:00','to':'00:00'}");
    Instant saturday = Instant.parse("2027-03-06T00:00:00Z");

    assertThat(standing(TICKET, NOW, nights, weekend).verdict().until()).isEqualTo(saturday);
    assertThat(standing(TICKET, saturday, nights, weekend).verdict().kind())
        .isEqualTo(Verdict.Kind.PROCEED);
    assertThat(
            standing(TICKET, NOW, nights, windowOnly("{'from':'4','to':'22'}")).verdict().message())
        .contains("not open together");
    assertThat(
            standing(TICKET.approvedBy(BOB.user()), NOW.plus(Ticket.LIFETIME), OWNER)
                .verdict()
                .kind())
        .isEqualTo(Verdict.Kind.EXPIRED);
  }

  @Test
  void aLateRetryNeedsNewApprovalsByAnotherUser() {
    Ticket failed =
        TICKET
            .approvedBy(BOB.user())
            .inState(RunState.RUNNING, "", NOW)
            .inState(RunState.FAILED, "", NOW);
    Instant late = NOW.plus(Duration.ofDays(20));
    TicketStanding retriedLate =
        standing(
            failed.retriedBy(BOB.user(), late).inState(RunState.REQUESTED, "", late), late, OWNER);

    assertThat(standing(failed.retriedBy(BOB.user(), LATER), LATER, OWNER).verdict().kind())
        .isEqualTo(Verdict.Kind.PROCEED);
    assertThat(retriedLate.verdict().kind()).isEqualTo(Verdict.Kind.AWAIT_APPROVAL);
    assertThat(retriedLate.whyNot(TicketStanding.Decision.APPROVE, BOB)).isPresent();
    assertThat(retriedLate.whyNot(TicketStanding.Decision.APPROVE, EVE)).isEmpty();
  }

  @Test
  void anEmergencyStaysOpenUntilEachAttemptIsReviewed() {
    Ticket failed = emergency().inState(RunState.FAILED, "", NOW);

    assertThat(
            standing(emergency(), NOW, TWO_DBAS, windowOnly("{'from':'1','to':'2'}"))
                .verdict()
                .kind())
        .isEqualTo(Verdict.Kind.PROCEED);
    assertThat(
            standing(
                    emergency(),
                    NOW,
                    new Requirement("later", 1, null, null, /* allowEmergency= */ false))
                .verdict()
                .kind())
        .isEqualTo(Verdict.Kind.AWAIT_APPROVAL);
    assertThat(failed.staysOpen()).isTrue();
    assertThat(failed.reviewed().staysOpen()).isFalse();
    assertThat(
            failed
                .reviewed()
                .retriedBy(TicketSamples.user("ada"), LATER)
                .decisions()
                .awaitsReview())
        .isTrue();
  }

  @Test
  void showsHowAPlanHasChanged() {
    assertThat(PlanDifference.diff("a\nunits: 3\na", "a\nunits: 4"))
        .isEqualTo("- units: 3\n- a\n+ units: 4");
  }

  private static Ticket emergency() {
    return Ticket.draft(
        new Ticket.Request(
            "Restart",
            "restart",
            TicketSamples.user("ada"),
            "It hangs.",
            /* emergency= */ true,
            null,
            NOW),
        TICKET.scope());
  }
}
