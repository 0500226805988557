package io.upm.cli.support;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command with the standard help, whose subclass lists its exit codes and examples. */
@Command(
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    footerHeading = "%nExample:%n")
public abstract class BaseCommand implements Callable<Integer> {
  @Spec protected CommandSpec spec;
}
