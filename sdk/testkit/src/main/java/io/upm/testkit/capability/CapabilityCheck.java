package io.upm.testkit.capability;

/**
 * One test of a contract. It gets new servers, so it depends on no other.
 *
 * @param name a sentence without its period
 */
record CapabilityCheck(String name, Body body) {
  @FunctionalInterface
  interface Body {
    void run(ContractBench bench) throws Exception;
  }
}
