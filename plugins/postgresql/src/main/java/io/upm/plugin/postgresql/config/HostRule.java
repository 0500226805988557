package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.config.SecretReferences;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Problem;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One rule of the parameter {@code pg_hba}. The server doesn't start with a malformed rule, and has
 * no offline check for this file, so its syntax is checked here. Has no side effects.
 *
 * @param address a network, a host name or a keyword; an address and its mask if they are separate
 * @param options the method's options, each as {@code name=value}
 */
record HostRule(
    String type,
    String databases,
    String users,
    String address,
    String method,
    List<String> options) {
  private static final String FIELD = "spec.parameters." + PostgresParameters.HOST_RULES;

  /** A field, which may have quoted parts and blanks after its commas, or a comment. */
  private static final Pattern TOKEN = Pattern.compile("#.*|(?:\"[^\"]*\"|,\\s*|[^\\s\",#])++|\"");

  private static final Pattern HOST_NAME = Pattern.compile("(?=.*[A-Za-z])\\.?\\w[\\w.-]*");
  private static final Pattern FILE_REFERENCE = Pattern.compile("(^|,)\\s*@");
  private static final String RADIUS_SECRETS = "radiussecrets";
  private static final Pattern SECRET_OPTION =
      Pattern.compile("(ldapbindpasswd|radiussecrets)=(.*)");
  private static final Set<String> TYPES =
      Set.of("host", "hostssl", "hostnossl", "hostgssenc", "hostnogssenc");

  /** The options of each method, besides those for client certificates. */
  private static final Map<String, String> METHOD_OPTIONS =
      Map.ofEntries(
          Map.entry("scram-sha-256", ""),
          Map.entry("md5", ""),
          Map.entry("password", ""),
          Map.entry("reject", ""),
          Map.entry("trust", ""),
          Map.entry("cert", ""),
          Map.entry("ident", ""),
          Map.entry("gss", "include_realm|krb_realm"),
          Map.entry("pam", "pamservice|pam_use_hostname"),
          Map.entry("radius", "radius(servers|secrets|ports|identifiers)"),
          Map.entry("oauth", "issuer|scope|validator|delegate_ident_mapping"),
          Map.entry(
              "ldap",
              "ldap(server|port|scheme|tls|url|prefix|suffix|basedn|binddn|bindpasswd|searchattribute|searchfilter)"));

  /** Of each of these groups of options, the method needs one. */
  private static final Map<String, List<String>> REQUIRED_OPTIONS =
      Map.of(
          "ldap", List.of("ldapbasedn|ldapprefix|ldapsuffix|ldapurl"),
          "radius", List.of("radiusservers", "radiussecrets"),
          "oauth", List.of("issuer", "scope"));

  /** Returns the rules of settings that were checked. */
  static List<HostRule> in(Map<String, String> settings) {
    return settings
        .getOrDefault(PostgresParameters.HOST_RULES, "")
        .lines()
        .flatMap(line -> parse(fields(line)).stream())
        .toList();
  }

  /** Returns the problem of the first line that isn't a usable rule, a comment or blank. */
  static Optional<Problem> check(Instance instance, String text) {
    return text.lines()
        .filter(line -> !fields(line).isEmpty())
        .flatMap(line ->
            refusal(instance, fields(line))
                .map(allowed -> new Problem(FIELD, withoutSecrets(line.strip()), allowed))
                .stream())
        .findFirst();
  }

  /** A refused line may have a mistyped option, so it ends before any that looks secret. */
  private static String withoutSecrets(String line) {
    return line.replaceFirst("(?i)((?:pass|pwd|secret)\\w*\\s*=).*", "$1<redacted>");
  }

  static List<String> warnings(Instance instance, Map<String, String> settings) {
    var warnings = new ArrayList<String>();
    for (HostRule rule : in(settings)) {
      if (rule.method.equals("trust")) {
        warnings.add(
            "%s has \"%s\", which lets clients log in without a password."
                .formatted(FIELD, rule.line()));
      }
      if (rule.type.equals("hostssl") && !instance.layout().volumes().containsKey("certificate")) {
        warnings.add(
            "%s has a hostssl rule for %s, which can't match because the UnitSet has no certificate."
                .formatted(FIELD, rule.users));
      }
    }
    return warnings;
  }

  String line() {
    return String.join(
        " ",
        Stream.concat(Stream.of(type, databases, users, address, method), options.stream())
            .toList());
  }

  boolean hasSecret() {
    return options.stream()
        .anyMatch(option -> SECRET_OPTION.matcher(option.replace("\"", "")).matches());
  }

  /**
   * Returns the rule with the values that its options take from the set's Secret.
   *
   * @throws io.upm.spi.PluginException if a key is missing
   */
  HostRule resolved(Accounts accounts) {
    return new HostRule(
        type,
        databases,
        users,
        address,
        method,
        options.stream().map(option -> resolve(option, accounts)).toList());
  }

  /** Returns a rule that refuses the same clients. */
  HostRule rejecting() {
    return new HostRule(type, databases, users, address, "reject", List.of());
  }

  private static String resolve(String option, Accounts accounts) {
    Matcher secret = SECRET_OPTION.matcher(option.replace("\"", ""));
    if (!secret.matches() || !SecretReferences.occurIn(option)) {
      return option;
    }
    // The server splits the RADIUS secrets once more, as a list of quoted items.
    boolean isList = secret.group(1).equals(RADIUS_SECRETS);
    String value =
        SecretReferences.resolve(
            PostgresParameters.HOST_RULES,
            secret.group(2),
            accounts,
            text -> isList ? quoted(text) : text);
    return secret.group(1) + "=" + quoted(value);
  }

  private static String quoted(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }

  boolean verifiesClientCertificate() {
    return method.equals("cert") || hasOption("clientcert");
  }

  private static List<String> fields(String line) {
    return TOKEN
        .matcher(line)
        .results()
        .map(MatchResult::group)
        .filter(token -> !token.startsWith("#"))
        .toList();
  }

  private static Optional<HostRule> parse(List<String> fields) {
    // A trailing backslash would join the next line of the file to this one.
    if (fields.size() < 5 || fields.contains("\"") || fields.getLast().endsWith("\\")) {
      return Optional.empty();
    }
    boolean hasMask = fields.size() > 5 && isAddress(fields.get(3)) && isAddress(fields.get(4));
    int method = hasMask ? 5 : 4;
    return Optional.of(
        new HostRule(
            fields.get(0).toLowerCase(Locale.ROOT),
            fields.get(1),
            fields.get(2),
            hasMask
                ? fields.get(3) + " " + fields.get(4)
                : HostRules.withPrefixLength(fields.get(3)),
            fields.get(method).toLowerCase(Locale.ROOT),
            fields.subList(method + 1, fields.size())));
  }

  private static boolean isAddress(String text) {
    return HostRules.isNetwork(text) && !text.contains("/");
  }

  private static Optional<String> refusal(Instance instance, List<String> fields) {
    if (fields.getFirst().equalsIgnoreCase("local")) {
      return Optional.of("leave it out, because logins from the server's own Pod always use SCRAM");
    }
    return parse(fields)
        .filter(rule -> TYPES.contains(rule.type))
        .map(rule -> rule.refuseClients(instance).or(rule::refuseMethod).or(rule::refuseReferences))
        .orElse(
            Optional.of(
                "write one rule on each line as TYPE DATABASE USER ADDRESS METHOD, such as"
                    + " \"hostssl shop app 10.0.0.0/8 scram-sha-256\""));
  }

  private Optional<String> refuseClients(Instance instance) {
    List<String> names = List.of(users.replace("\"", "").split(",\\s*", -1));
    if (names.contains(instance.user(PostgresEngine.ADMIN))) {
      return Optional.of(
          "limit the superuser with the parameter " + PostgresParameters.SUPERUSER_NETWORKS);
    }
    if (names.contains(instance.user(PostgresEngine.REPLICATION))) {
      return Optional.of(
          "leave out the replication user, because UPM writes the rule for standbys");
    }
    if (FILE_REFERENCE.matcher(databases + "," + users).find()) {
      return Optional.of("list the names, because a rule can't refer to a file");
    }
    boolean hasValidMask =
        address.contains(" ")
            && Stream.of(address.split(" ", -1)).map(part -> part.contains(":")).distinct().count()
                == 1;
    return hasValidMask || HostRules.isNetwork(address) || HOST_NAME.matcher(address).matches()
        ? Optional.empty()
        : Optional.of("use all, a host name, or a network such as 10.0.0.0/8 as the address");
  }

  private Optional<String> refuseMethod() {
    String known = METHOD_OPTIONS.get(method);
    if (known == null) {
      return Optional.of(
          "use one of the methods " + String.join(", ", new TreeSet<>(METHOD_OPTIONS.keySet())));
    }
    if ((verifiesClientCertificate() || hasOption("clientname")) && !type.equals("hostssl")) {
      return Optional.of("use the type hostssl for client certificates");
    }
    String valid =
        (method.equals("cert") ? "clientcert=verify-full" : "clientcert=verify-(ca|full)")
            + "|clientname=(CN|DN)"
            + (known.isEmpty() ? "" : "|(" + known + ")=.+");
    return options.stream()
        .filter(option -> !option.replace("\"", "").matches(valid))
        .findFirst()
        .map(option ->
            "leave out %s, which is not a supported option of the method %s"
                .formatted(withoutSecrets(option), method))
        .or(() ->
            REQUIRED_OPTIONS.getOrDefault(method, List.of()).stream()
                .filter(names -> !hasOption(names))
                .findFirst()
                .map(names -> "add the option " + names.replace("|", " or ")));
  }

  private Optional<String> refuseReferences() {
    String valid =
        "ldapbindpasswd=%1$s|radiussecrets=%1$s(,\\s*%1$s)*".formatted(SecretReferences.REFERENCE);
    boolean misplaced =
        options.stream()
            .map(option -> option.replace("\"", ""))
            .anyMatch(option ->
                !option.matches(valid)
                    && (SecretReferences.occurIn(option)
                        || SecretReferences.check(PostgresParameters.HOST_RULES, option)
                            .isPresent()));
    return misplaced
        ? Optional.of(
            "write ${secret:KEY} only as the whole value of ldapbindpasswd, or for each of the radiussecrets")
        : Optional.empty();
  }

  private boolean hasOption(String names) {
    return options.stream().anyMatch(option -> option.matches("(" + names + ")=.*"));
  }
}
