package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.plugin.mysql.config.AllowedNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the statements that limit where the administrator may log in from. Pure.
 *
 * <p>The administrator gets an account for each allowed network and for the agent's loopback
 * address. Its account at {@code %} is locked last. The account of a removed network is dropped,
 * unless views or stored programs need it as their definer; then it is locked. A new account gets
 * its name only once it has its privileges, so the agent can log in after a crash at any point.
 *
 * @param administrator the administrator's user name
 * @param existing the accounts of that name, and all that {@link SuperuserAccounts} marks
 * @param definers the definers of all views and stored programs, as {@code user@host}
 */
record SuperuserPlan(
    String administrator,
    List<AllowedNetwork> allowed,
    List<Account> existing,
    Set<String> definers) {
  private static final String ANY_HOST = "%";
  private static final String STAGING = "upm.staging";
  private static final List<String> ALL_PRIVILEGES =
      List.of("GRANT ALL ON *.* TO %s WITH GRANT OPTION");
  private static final List<String> READER_PRIVILEGES =
      List.of("GRANT PROCESS, REFERENCES, EVENT ON *.* TO %s", "GRANT SELECT ON mysql.user TO %s");

  /**
   * A row of {@code mysql.user}.
   *
   * @param hash the password's hash in hexadecimal
   * @param rotating whether it has a secondary password
   */
  record Account(
      String user,
      String host,
      boolean locked,
      boolean marked,
      String plugin,
      String hash,
      boolean rotating) {}

  /** Returns why the statements can't run now. A new account can't be given two passwords. */
  Optional<String> blocker() {
    if (missingHosts().isEmpty() && (!isLimited() || reader().isPresent())) {
      return Optional.empty();
    }
    if (anywhere().isEmpty()) {
      return Optional.of("the account %s doesn't exist".formatted(name(administrator, ANY_HOST)));
    }
    return anywhere()
        .filter(Account::rotating)
        .map(_ -> "the administrator's previous password is still valid; no action is needed");
  }

  /** Returns the statements in order. Call it only if there is no {@link #blocker}. */
  List<String> statements() {
    var statements = new ArrayList<String>();
    missingHosts().forEach(host -> statements.addAll(create(administrator, host, ALL_PRIVILEGES)));
    if (isLimited() && reader().isEmpty()) {
      statements.addAll(create(SuperuserAccounts.READER, ANY_HOST, READER_PRIVILEGES));
    }
    // Without an active reader, a lock on the account at % is the user's own.
    if (!isLimited() && reader().filter(one -> !one.locked()).isPresent()) {
      anywhere().filter(Account::locked).ifPresent(one -> statements.add(alter(one, "UNLOCK")));
    }
    for (Account account : existing) {
      if (isObsolete(account) && !isDefiner(account)) {
        statements.add("DROP USER IF EXISTS " + name(account.user(), account.host()));
      } else if (account.marked() && account.locked() == isAllowed(account)) {
        statements.add(alter(account, account.locked() ? "UNLOCK" : "LOCK"));
      }
    }
    anywhere()
        .filter(one -> isLimited() && !one.locked())
        .ifPresent(one -> statements.add(alter(one, "LOCK")));
    return statements;
  }

  /**
   * Returns why an allowed network may still be refused after the statements. The server doesn't
   * prefer the narrower of two networks, so a locked account hides those inside its own.
   */
  Optional<String> hiddenNetwork() {
    return existing.stream()
        .filter(account -> isObsolete(account) && isDefiner(account))
        .filter(account ->
            AllowedNetwork.parse(account.host())
                .filter(own ->
                    allowed.stream()
                        .anyMatch(network -> !network.isAddress() && own.contains(network)))
                .isPresent())
        .findFirst()
        .map(account ->
            "the locked account %s covers an allowed network, and is the definer of views or stored programs. Recreate them with DEFINER = %s"
                .formatted(name(account.user(), account.host()), name(administrator, ANY_HOST)));
  }

  /** Whether it is the administrator's account for a network that is no longer allowed. */
  private boolean isObsolete(Account account) {
    return account.marked() && account.user().equals(administrator) && !isAllowed(account);
  }

  private boolean isDefiner(Account account) {
    return definers.contains(account.user() + "@" + account.host());
  }

  private boolean isLimited() {
    return !allowed.contains(AllowedNetwork.ALL);
  }

  private Stream<AllowedNetwork> networks() {
    return Stream.concat(Stream.of(AllowedNetwork.LOOPBACK), allowed.stream()).distinct();
  }

  private List<String> missingHosts() {
    return networks()
        .map(AllowedNetwork::host)
        .filter(host -> isLimited() && find(administrator, host).isEmpty())
        .toList();
  }

  /** An account inside an allowed network stays usable, because a lock would refuse its clients. */
  private boolean isAllowed(Account account) {
    if (account.user().equals(SuperuserAccounts.READER)) {
      return isLimited();
    }
    return account.user().equals(administrator)
        && AllowedNetwork.parse(account.host())
            .filter(own -> networks().anyMatch(network -> network.contains(own)))
            .isPresent();
  }

  private List<String> create(String user, String host, List<String> grants) {
    Account template = anywhere().orElseThrow();
    String staging = name(STAGING, host);
    var statements = new ArrayList<String>();
    statements.add("DROP USER IF EXISTS " + staging);
    statements.add(
        "CREATE USER %s IDENTIFIED WITH %s AS 0x%s PASSWORD EXPIRE NEVER %s"
            .formatted(
                staging, Sql.quoted(template.plugin()), template.hash(), SuperuserAccounts.MARK));
    grants.forEach(grant -> statements.add(grant.formatted(staging)));
    statements.add("RENAME USER %s TO %s".formatted(staging, name(user, host)));
    return statements;
  }

  private static String alter(Account account, String verb) {
    return "ALTER USER IF EXISTS %s ACCOUNT %s"
        .formatted(name(account.user(), account.host()), verb);
  }

  private Optional<Account> anywhere() {
    return find(administrator, ANY_HOST);
  }

  private Optional<Account> reader() {
    return find(SuperuserAccounts.READER, ANY_HOST);
  }

  private Optional<Account> find(String user, String host) {
    return existing.stream()
        .filter(one -> one.user().equals(user) && one.host().equals(host))
        .findFirst();
  }

  private static String name(String user, String host) {
    return Sql.quoted(user) + "@" + Sql.quoted(host);
  }
}
