package io.upm.spi.capability;

/**
 * The dump that the temporary server of a recovery has stored.
 *
 * @param digest of its manifest, so that no writer of the bucket can replace it before the load
 * @param diskBytes the disk space of its tables with their indexes
 */
public record ExportedDump(String location, String digest, long diskBytes) {}
