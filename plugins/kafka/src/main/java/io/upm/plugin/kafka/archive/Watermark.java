package io.upm.plugin.kafka.archive;

/**
 * A partition's high watermark, as it was observed. Producers choose their records' timestamps, so
 * only these observations prove what a partition had at a time. Times are in milliseconds since
 * 1970.
 *
 * @param since the records before the offset were committed by then
 * @param until no later record was committed by then
 */
public record Watermark(long offset, long since, long until) {}
