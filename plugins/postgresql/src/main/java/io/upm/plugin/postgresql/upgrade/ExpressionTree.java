package io.upm.plugin.postgresql.upgrade;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides from the text of a {@code pg_node_tree} whether the planner may call a function. It calls
 * an immutable one if it can reduce all arguments to constants. A column's name in an argument
 * doesn't prevent that, as {@code coalesce(1, id)} shows. So only known forms count as variable.
 */
final class ExpressionTree {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\\\.|\\{(?<kind>\\w+)|}|:(?:op)?funcid (?<function>\\d+)|:constisnull false",
          Pattern.DOTALL);

  /** What remains of an expression after planning. */
  private enum Planned {
    VARIABLE,
    NOT_NULL_CONSTANT,
    UNKNOWN
  }

  private final String kind;
  private final List<Planned> arguments = new ArrayList<>();
  private String function = "";
  private boolean isNotNull;

  private ExpressionTree(String kind) {
    this.kind = kind;
  }

  /**
   * @param immutable the OIDs of the functions in question
   * @param inlined the OIDs of functions whose bodies replace their calls, and may be constants
   */
  static boolean mayCall(String tree, Set<String> immutable, Set<String> inlined) {
    var open = new ArrayDeque<>(List.of(new ExpressionTree("")));
    for (Matcher token = TOKEN.matcher(tree); token.find(); ) {
      if (token.group("kind") != null) {
        open.push(new ExpressionTree(token.group("kind")));
      } else if (token.group("function") != null) {
        open.element().function = token.group("function");
      } else if (token.group().startsWith(":")) {
        open.element().isNotNull = true;
      } else if (token.group().equals("}")) {
        ExpressionTree node = open.pop();
        if (immutable.contains(node.function) && !node.arguments.contains(Planned.VARIABLE)) {
          return true;
        }
        open.element().arguments.add(inlined.contains(node.function) ? Planned.UNKNOWN : node.plan());
      }
    }
    return false;
  }

  private Planned plan() {
    return switch (kind) {
      case "VAR", "COERCETODOMAINVALUE" -> Planned.VARIABLE;
      case "CONST" -> isNotNull ? Planned.NOT_NULL_CONSTANT : Planned.UNKNOWN;
      case "RELABELTYPE", "COLLATEEXPR", "COERCETODOMAIN", "NAMEDARGEXPR", "COALESCEEXPR", "ARRAYCOERCEEXPR" ->
          arguments.getFirst();
      // A strict function becomes NULL if any argument does.
      case "FUNCEXPR", "OPEXPR", "COERCEVIAIO", "ARRAYEXPR" ->
          arguments.contains(Planned.VARIABLE) && !arguments.contains(Planned.UNKNOWN)
              ? Planned.VARIABLE
              : Planned.UNKNOWN;
      default -> Planned.UNKNOWN;
    };
  }
}
