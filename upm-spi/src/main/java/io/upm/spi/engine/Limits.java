package io.upm.spi.engine;

import java.util.Objects;

/**
 * The resource limits of one instance.
 *
 * @param memoryBytes the memory limit of the engine's container in bytes, including the agent; 0 if
 *     there is none
 * @param cpuMillis the CPU limit in millicores; 0 if there is none
 */
public record Limits(long memoryBytes, long cpuMillis) {
  public static final Limits NONE = new Limits(0, 0);

  public Limits {
    if (memoryBytes < 0 || cpuMillis < 0) {
      throw new IllegalArgumentException("limits must not be negative");
    }
  }

  public long memoryMiB() {
    return memoryBytes >> 20;
  }

  @Override
  public String toString() {
    return "%d MiB, %d mCPU".formatted(memoryMiB(), cpuMillis);
  }

  /** Whether each limit that is set is at least the given minimum. */
  public boolean covers(Limits floor) {
    Objects.requireNonNull(floor, "floor");
    return (memoryBytes == 0 || memoryBytes >= floor.memoryBytes)
        && (cpuMillis == 0 || cpuMillis >= floor.cpuMillis);
  }
}
