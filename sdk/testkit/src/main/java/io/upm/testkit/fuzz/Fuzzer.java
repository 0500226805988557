package io.upm.testkit.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;

/**
 * Gives a parser damaged copies of valid inputs. For each, it must end quickly, allocate in
 * proportion to the input, get by with an agent's stack, and throw only what it documents.
 *
 * <p>The system property {@code upm.fuzz.inputs} sets the number of inputs, and {@code
 * upm.fuzz.seed} the seed of the first. A failure lists each kind of fault once, with its seed.
 */
public final class Fuzzer {
  private static final int INPUTS = Integer.getInteger("upm.fuzz.inputs", 300);
  private static final long FIRST_SEED = Long.getLong("upm.fuzz.seed", 1);
  private static final long AGENT_STACK_BYTES = 256 << 10;

  /** These count garbage too. They are CPU time and bytes, so a busy machine doesn't matter. */
  private static final Duration MAX_CPU_TIME = Duration.ofSeconds(1);

  private static final long BYTES_PER_INPUT_BYTE = 4096;
  private static final Duration HANG_CPU_TIME = Duration.ofSeconds(10);
  private static final int MAX_FAULTS = 12;
  private static final int SHOWN_BYTES = 300;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final List<byte[]> examples;
  private final List<byte[]> knownInputs = new ArrayList<>();
  private final List<Class<? extends Exception>> documented = new ArrayList<>();
  private final Map<String, String> faults = new ConcurrentSkipListMap<>();
  private long fixedBytes = 16 << 20;
  private volatile Attempt current = new Attempt("no input", new byte[0], 0);

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Attempt(String name, byte[] input, long cpuNanosBefore) {}

  private Fuzzer(List<byte[]> examples) {
    this.examples = examples;
  }

  /** Takes inputs that the parser accepts. */
  public static Fuzzer of(byte[]... examples) {
    return new Fuzzer(List.of(examples));
  }

  public static Fuzzer of(String... examples) {
    return new Fuzzer(Stream.of(examples).map(Fuzzer::utf8).toList());
  }

  /** Allows an exception, with its subclasses. */
  public Fuzzer mayThrow(Class<? extends Exception> type) {
    documented.add(type);
    return this;
  }

  /** Raises what even the shortest input may allocate, which is 16 MiB. */
  public Fuzzer mayAllocate(int mebibytes) {
    fixedBytes = (long) mebibytes << 20;
    return this;
  }

  /** Adds inputs that are tried unchanged in every run, such as those that have found a fault. */
  public Fuzzer including(byte[]... inputs) {
    knownInputs.addAll(List.of(inputs));
    return this;
  }

  public Fuzzer including(String... inputs) {
    Stream.of(inputs).map(Fuzzer::utf8).forEach(knownInputs::add);
    return this;
  }

  /** Like {@link #run}, with each input read as UTF-8. */
  public void runWithText(ThrowingConsumer<String> parser) {
    run(input -> parser.acceptThrows(new String(input, StandardCharsets.UTF_8)));
  }

  /**
   * @throws AssertionError if the parser breaks a rule, or refuses an example
   */
  public void run(ThrowingConsumer<byte[]> parser) {
    // This also loads the classes, which must not count as an input's cost.
    examples.forEach(example -> parser.accept(example.clone()));
    Thread worker =
        Thread.ofPlatform()
            .daemon()
            .name("fuzzer")
            .stackSize(AGENT_STACK_BYTES)
            .start(() -> tryAll(parser));
    awaitOrReportHang(worker);
    if (!faults.isEmpty()) {
      throw new AssertionError(String.join("\n", faults.values()));
    }
  }

  private void tryAll(ThrowingConsumer<byte[]> parser) {
    for (int index = 0; index < knownInputs.size(); index++) {
      check(parser, "known input " + index, knownInputs.get(index));
    }
    for (long seed = FIRST_SEED; seed < FIRST_SEED + INPUTS && faults.size() < MAX_FAULTS; seed++) {
      check(parser, "seed " + seed, new Mutator(examples, seed).input());
    }
  }

  /** A fault counts if it repeats, because an error path's first use loads and links its code. */
  private void check(ThrowingConsumer<byte[]> parser, String name, byte[] input) {
    attempt(parser, name, input)
        .flatMap(_ -> attempt(parser, name, input))
        .ifPresent(
            fault -> faults.putIfAbsent(fault.kind(), describe(fault.kind() + fault.detail())));
  }

  private record Fault(String kind, String detail) {}

  private Optional<Fault> attempt(ThrowingConsumer<byte[]> parser, String name, byte[] input) {
    current = new Attempt(name, input, THREADS.getCurrentThreadCpuTime());
    long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
    try {
      parser.acceptThrows(input.clone());
    } catch (Throwable thrown) {
      if (documented.stream().noneMatch(type -> type.isInstance(thrown))) {
        return Optional.of(
            new Fault(
                thrown.getClass().getName() + " at " + placeOf(thrown),
                ": " + printable(utf8(String.valueOf(thrown.getMessage())))));
      }
    }
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
    var time = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - current.cpuNanosBefore());
    if (time.compareTo(MAX_CPU_TIME) > 0) {
      return Optional.of(new Fault("It is slow", ": %d ms".formatted(time.toMillis())));
    }
    return allocated > fixedBytes + BYTES_PER_INPUT_BYTE * input.length
        ? Optional.of(new Fault("It allocates too much", ": %d MiB".formatted(allocated >> 20)))
        : Optional.empty();
  }

  private void awaitOrReportHang(Thread worker) {
    try {
      while (!worker.join(Duration.ofSeconds(1))) {
        long used = THREADS.getThreadCpuTime(worker.threadId()) - current.cpuNanosBefore();
        if (used > HANG_CPU_TIME.toNanos()) {
          faults.put(
              "hang", describe("It doesn't end, and is at " + placeOf(worker.getStackTrace())));
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(describe("It was interrupted"), e);
    }
  }

  private String describe(String fault) {
    Attempt attempt = current;
    return "%s%n  with %s, %d bytes: %s"
        .formatted(fault, attempt.name(), attempt.input().length, printable(attempt.input()));
  }

  private static String placeOf(Throwable thrown) {
    return placeOf(thrown.getStackTrace());
  }

  /** Returns the first frames outside the JDK, whose modules have names. */
  private static String placeOf(StackTraceElement[] frames) {
    return Stream.of(frames)
        .filter(frame -> frame.getModuleName() == null)
        .limit(2)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .collect(Collectors.joining(" < "));
  }

  private static String printable(byte[] bytes) {
    var text = new StringBuilder();
    for (byte next : Arrays.copyOf(bytes, Math.min(bytes.length, SHOWN_BYTES))) {
      text.append(
          next >= ' ' && next <= '~' ? Character.toString(next) : "\\x%02x".formatted(next));
    }
    return text.toString();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
