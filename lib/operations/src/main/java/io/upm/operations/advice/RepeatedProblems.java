package io.upm.operations.advice;

import io.upm.operations.StatusView.Concern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Groups the problems that several objects of one kind have alike. It does no I/O. */
public final class RepeatedProblems {
  /** Kubernetes' messages about one cause differ in a Pod's UID, or a connection's local port. */
  private static final Pattern INCIDENTAL =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|:\\d+->");

  private RepeatedProblems() {}

  /** Returns the groups in the order of their first problems. */
  public static List<List<Concern>> group(List<Concern> problems) {
    return List.copyOf(
        problems.stream()
            .collect(
                Collectors.groupingBy(
                    RepeatedProblems::withoutName, LinkedHashMap::new, Collectors.toList()))
            .values());
  }

  /** Returns the name of the object or server that has the problem. */
  public static String nameOf(Concern problem) {
    return problem.about().substring(problem.about().lastIndexOf(' ') + 1);
  }

  private static String withoutName(Concern problem) {
    String text =
        String.join(
            "\n", problem.about(), problem.condition(), problem.reason(), problem.message());
    return INCIDENTAL.matcher(text.replace(nameOf(problem), "")).replaceAll("");
  }
}
