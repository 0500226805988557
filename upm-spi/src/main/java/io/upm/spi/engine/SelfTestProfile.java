package io.upm.spi.engine;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The statements with which {@code upm selftest} writes and reads rows. Each is the standard input
 * of the engine's {@linkplain io.upm.spi.EnginePlugin#shell shell}, logged in as the administrator.
 * A row is a unique word such as {@code row-00017}, which needs no escaping.
 *
 * @param setup runs once on the primary, and creates what holds the rows; empty if nothing is
 *     needed
 * @param write adds rows on the primary
 * @param read prints all rows, in any order and with any other text. It must work on every unit
 * @param clock prints the server's time in seconds since 1970, with the fraction that its log
 *     records. Empty if the engine has no point-in-time recovery
 * @param leader prints {@code leader=ORDINAL} or only the name of the unit that must fail over, on
 *     any running unit. Empty if that is the topology's source
 */
public record SelfTestProfile(String setup, Write write, String read, String clock, String leader) {
  /**
   * How a batch of rows is written. An acknowledged row must survive the loss of the primary.
   *
   * @param batch the whole input, in which {@code {rows}} stands for the rows' statements
   * @param row the statement for one row, in which {@code {row}} stands for the row
   * @param acknowledgement a regular expression, which may contain {@code {row}}. A row is
   *     acknowledged if the shell exits with 0, and its output or errors contain a match
   */
  public record Write(String batch, String row, String acknowledgement) {
    private static final String ROWS = "{rows}";
    private static final String ROW = "{row}";

    public Write {
      if (!batch.contains(ROWS) || !row.contains(ROW)) {
        throw new IllegalArgumentException("batch must contain {rows}, and row must contain {row}");
      }
      Objects.requireNonNull(acknowledgement, "acknowledgement");
    }

    /** Describes a client that exits with 0 only if all rows were acknowledged. */
    public static Write of(String batch, String row) {
      return new Write(batch, row, "");
    }

    /** Returns the shell's input, in which each row's statement starts a line. */
    public String input(List<String> rows) {
      return batch.replace(
          ROWS, rows.stream().map(one -> row.replace(ROW, one)).collect(Collectors.joining("\n")));
    }

    /** Whether the output of a shell that exited with 0 acknowledges a row. */
    public boolean acknowledges(String output, String writtenRow) {
      return Pattern.compile(acknowledgement.replace(ROW, writtenRow)).matcher(output).find();
    }
  }

  public SelfTestProfile {
    Objects.requireNonNull(setup, "setup");
    Objects.requireNonNull(write, "write");
    Objects.requireNonNull(read, "read");
    Objects.requireNonNull(clock, "clock");
    Objects.requireNonNull(leader, "leader");
  }

  /** Returns a profile without the optional statements. */
  public static SelfTestProfile of(String setup, Write write, String read) {
    return new SelfTestProfile(setup, write, read, "", "");
  }

  /** Returns a copy that also tests point-in-time recovery. */
  public SelfTestProfile withClock(String statement) {
    return new SelfTestProfile(setup, write, read, statement, leader);
  }

  /** Returns a copy for an engine whose leader may differ from its topology's source. */
  public SelfTestProfile withLeader(String statement) {
    return new SelfTestProfile(setup, write, read, clock, statement);
  }
}
