package io.upm.records.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The prose of an engine's messages. Each pattern matches either text that is {@code safe}, such as
 * a quoted name, or what precedes a {@code statement}, or what precedes a value.
 */
@SuppressWarnings("ImmutableEnumChecker") // A pattern has no state.
enum MessageSyntax implements TextSyntax {
  /** Servers such as MySQL and Redis, and their proxies, which put values into quotes. */
  PLAIN(
      """
        (?<safe>
          \\b(?i:channel|transaction|log|file|directory|user|host|server|source|master|primary|replica|member|plugin|component
            |variable|option|setting|table|tablespace|database|schema|column|index|constraint|command|module|socket|address
            |port|version|uuid|db|section|route|cluster|position|function|engine|certificate|\\w++_(?:host|file|bind))
            [:=]?\\s{0,2}(?:'[\\w.@%:/=+-]*+'|"[\\w.@%:/=+-]*+"|`\\w++`)
        | (?<=[@.])(?:'[\\w.%:-]*+'|`\\w++`) | '[\\w-]++'(?=\\sis\\sdeprecated) | (?<=[a-z]{2})'[st]\\b | '$
        # These quotes enclose the server's own words.
        | \\breported:\\s' | ^>>>\\s' | 'CHANGE\\s[A-Z\\s]++'\\w*+'\\sexecuted' | \\bfrom\\s'id=\\d++\\saddr=[^']*+' | ^argc:\\s\\S++ | \\bargv\\[0]:\\s\\S++ )
      | (?<statement>
          \\b(?:Query|Statement)(?:\\s\\(\\p{XDigit}++\\))?:\\s'? | \\bOS\\sthread\\shandle\\s.*+
        | (?=\\b(?:SELECT|INSERT|UPDATE|DELETE|REPLACE|CALL|SET|CREATE|ALTER)\\s)
        | (?<=^|:\\s)(?=(?i:select|insert|update|delete|replace|call|set|create|alter|with)\\s) )
      # Dumps of records and memory, and errors that a stored program has signalled.
      | \\bargv\\[\\d++]:\\s | ;\\shex\\s | \\)\\s->\\s | ^(?:RAX|X18): | :\\s164[234],\\s
      # An event can signal any text too, so only what begins like the server's own errors is shown.
      | \\bEvent\\sScheduler:\\s\\[[^]]*+]\\[[^]]*+]\\s
        (?! (?:Table|Column|Field|Duplicate\\sentry|Unknown\\s(?:column|table|database|system\\svariable)
              |(?:Data\\s(?:too\\slong|truncated)|Out\\sof\\srange\\svalue)\\sfor\\scolumn|Check\\sconstraint|The\\stable
              |(?:Incorrect|Truncated\\sincorrect)\\s\\w++\\svalue:|(?:Access|\\w++\\scommand)\\sdenied\\s(?:for|to)\\suser)\\s'
          | (?:PROCEDURE|FUNCTION)\\s[\\w.]++\\sdoes\\snot\\sexist$ | Division\\sby\\s0$ | event\\sexecution\\sfailed\\.$
          | Deadlock\\sfound\\swhen\\s | Lock\\swait\\stimeout\\sexceeded; | Query\\sexecution\\swas\\sinterrupted
          | Cannot\\s(?:add\\sor\\supdate\\sa\\schild|delete\\sor\\supdate\\sa\\sparent)\\srow:
          | (?:Subquery\\sreturns|Result\\sconsisted\\sof)\\smore\\sthan\\s(?:1|one)\\srow$
          | Column\\scount\\sdoesn't\\smatch\\s | The\\suser\\sspecified\\sas\\sa\\sdefiner\\s
          | The\\s\\w++\\sserver\\sis\\srunning\\swith\\sthe\\s | You\\shave\\san\\serror\\sin\\syour\\sSQL\\ssyntax;
          | Access\\sdenied;\\syou\\sneed\\s )
      | \\b(?:requirepass|masterauth|primaryauth)\\s | (?=["'`{])
      """),

  /** PostgreSQL's own messages, which put names and values into double quotes. */
  LABELLED(
      """
        (?<safe>
          (?: \\b(?i:relation|table|column|constraint|index|sequence|view|schema|database|role|user|function|procedure|type|trigger
                |extension|parameter|file|directory|library|socket|address|host|name|slot|standby|subscription|publication|origin
                |tablespace|policy|enum|domain|operator|language|collation|encoding|locale|method|worker|portal|cursor|savepoint
                |statement|partition|at|path|segment|identity)\\s
            | \\s\\s )
          "[\\p{L}\\w.$@:/\\[\\]\\ -]*+"(?!\\sis\\s(?:not\\s(?:a\\s)?valid|out\\sof))
        | (?<=[a-z]{2})'[st]\\b | \\((?=") )
      | (?<statement>\\bwas\\srunning:\\s | \\bprepare:\\s)
      | (?:=\\s?|\\b(?:contains|row|tuple|full)\\s)(?=\\() | \\b[Pp]arameters:\\s | \\bcommand\\swas:\\s | (?=["'{])
      """),

  /** Kafka and ZooKeeper, which log no data except in dumps of a failed request. */
  JVM(
      """
        \\w(?:RequestData|CredentialRecord)\\( | \\bDumping\\srequest\\sbuffer[^:]*+:\\s | \\bnot\\sspecified\\sfor\\skey\\s
      | \\b(?:Invalid\\sACL|acl=|digest[:,]) | \\bFor\\sinput\\sstring:\\s
      """),

  /** Elasticsearch and OpenSearch, whose brackets mostly enclose names. */
  BRACKETS(
      """
        (?<safe>\\b(?:\\w*(?:IO|Connect|Connected|Socket|Timeout|SSL|SSLProtocol|Handshake|Validator|Certificate|Transport|Host|File|FileSystem|Block
          |Breaking|Discovered|Closed|Validation|Settings|Startup|Corrupt\\w{0,9})Exception|OutOfMemoryError):\\s
        | \\bDecoderException:\\s(?=javax\\.net\\.ssl\\.) )
      | (?<exception>(?:Exception|Error)(?::\\s|(?=\\[)))
      | \\b(?:id|routing|source|document\\s|value\\s|query\\s)(?=\\[) | \\bpath:\\s/[^/,\\s]*+(?:/_\\w++)?+ | \\bparams:\\s | Request(?=\\{)
      | \\bwith\\sid\\s | \\bfield's\\svalue:\\s | \\.slowlog\\.(?:id|routing|source)=
      # Braces around JSON or a document's id, but not around an IPv6 address.
      | (?=\\{(?:\\\\?"|\\[(?!\\p{XDigit}*+:[\\p{XDigit}:]*+])))
      """),

  /** The message of an exception that a document or query may have caused. */
  EXCEPTION(
      """
        (?<safe>\\b(?:field|type|index|setting|node|parameter|mapper|format|plugin|module|repository|user|action|version)\\s\\[[\\w.:/*|@-]*+]
        | \\[\\d++:\\d++] | (?<=[a-z]{2})'[st]\\b | [\\w.$]++(?<=Exception):\\s )
      | :\\s | (?=["'`{\\[(<\\d]|(?<=\\s)\\S*@)
      """);

  /** Engines also log whether a password was used, or that they hide it. */
  private static final String BEFORE_PASSWORD =
      "| (?i:password)\\s?[=:]\\s?+(?!YES|NO|null|\\[hidden]|$)";

  private final Pattern token;

  MessageSyntax(String pattern) {
    token = Pattern.compile(pattern + BEFORE_PASSWORD, Pattern.COMMENTS | Pattern.DOTALL);
  }

  @Override
  public MaskedText mask(String line, int start) {
    Matcher next = token.matcher(line).region(start, line.length()).useTransparentBounds(true);
    while (next.find()) {
      if (hasGroup(next, "statement")) {
        return (this == LABELLED ? StatementSyntax.STANDARD : StatementSyntax.BACKTICKS)
            .mask(line, next.end());
      } else if (hasGroup(next, "exception")) {
        return EXCEPTION.mask(line, next.end());
      } else if (!hasGroup(next, "safe")) {
        return MaskedText.cutAt(line, next.end());
      }
    }
    return new MaskedText(line, this);
  }

  private static boolean hasGroup(Matcher match, String name) {
    return match.namedGroups().containsKey(name) && match.start(name) >= 0;
  }
}
