package io.upm.acceptance.standby;

import java.time.Duration;
import java.time.Instant;

/** The faults of one set's cluster: its clock, its runtime, and its connection to the bucket. */
final class ModelCluster {
  private final VirtualTime time;
  Duration skew = Duration.ZERO;
  Instant slowUntil = Instant.EPOCH;
  Instant cutOffUntil = Instant.EPOCH;
  Instant runtimeDownUntil = Instant.EPOCH;

  ModelCluster(VirtualTime time) {
    this.time = time;
  }

  Instant now() {
    return time.now().plus(skew);
  }

  boolean isSlow() {
    return slowUntil.isAfter(time.now());
  }

  boolean isCutOff() {
    return cutOffUntil.isAfter(time.now());
  }

  boolean isRuntimeDown() {
    return runtimeDownUntil.isAfter(time.now());
  }

  boolean hadBucketFaultWithin(Duration period) {
    return time.isWithin(period, slowUntil) || time.isWithin(period, cutOffUntil);
  }
}
