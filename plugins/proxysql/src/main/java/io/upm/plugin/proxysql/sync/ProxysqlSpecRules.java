package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.spi.Problem;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** What a schema can't say about a ProxysqlSync. Pure. */
final class ProxysqlSpecRules {
  private ProxysqlSpecRules() {}

  static List<Problem> check(ProxysqlSyncSpec spec) {
    var problems = new SpecProblems();
    problems.servers(spec.proxysql(), "spec.proxysql[%d]"::formatted);
    problems.require(
        spec.mysqlReplication().matches("[a-z]([-a-z0-9]{0,51}[a-z0-9])?"),
        "spec.mysqlReplication",
        spec.mysqlReplication(),
        "the name of a MysqlReplication or MysqlGroupReplication in the same namespace");
    problems.require(
        spec.routing().readerHostgroup() != spec.routing().writerHostgroup(),
        "spec.routing.readerHostgroup",
        Integer.toString(spec.routing().readerHostgroup()),
        "another number than writerHostgroup");
    problems.require(
        spec.rule().pattern().strip().matches("\\.\\*|[\\w%.:/-]+"),
        "spec.rule.pattern",
        spec.rule().pattern(),
        "a host exactly as in mysql.user, such as %, or .* for all hosts");
    for (int at = 0; at < spec.queryRules().size(); at++) {
      checkRule(problems, "spec.queryRules[%d].".formatted(at), spec.queryRules().get(at));
    }
    return problems.list();
  }

  private static void checkRule(
      SpecProblems problems, String path, ProxysqlSyncSpec.QueryRule rule) {
    rule.matchDigest().ifPresent(value -> checkExpression(problems, path + "matchDigest", value));
    rule.matchPattern().ifPresent(value -> checkExpression(problems, path + "matchPattern", value));
    problems.require(
        rule.replacePattern().isEmpty() || rule.matchPattern().isPresent(),
        path + "matchPattern",
        "",
        "the expression that replacePattern replaces");
    rule.destinationHostgroup()
        .ifPresent(value ->
            problems.require(
                value >= 0, path + "destinationHostgroup", value.toString(), "0 or more"));
    rule.cacheTtl()
        .ifPresent(value ->
            problems.require(
                value > 0, path + "cacheTtl", value.toString(), "1 or more milliseconds"));
    rule.timeout()
        .ifPresent(value ->
            problems.require(
                value >= 0, path + "timeout", value.toString(), "0 or more milliseconds"));
    rule.retries()
        .ifPresent(value ->
            problems.require(
                value >= 0 && value <= 1000, path + "retries", value.toString(), "0 to 1000"));
  }

  private static void checkExpression(SpecProblems problems, String field, String value) {
    try {
      Pattern.compile(value);
    } catch (PatternSyntaxException e) {
      problems.require(
          false, field, value, "a regular expression (%s)".formatted(e.getDescription()));
    }
  }
}
