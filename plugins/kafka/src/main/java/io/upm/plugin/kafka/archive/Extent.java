package io.upm.plugin.kafka.archive;

import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.StoredObject;

/**
 * Whole batches of one partition in an object, exactly as a broker had them.
 *
 * @param position where they start in the object's decoded data
 * @param from the first offset that they cover
 * @param to the offset after the last one
 */
public record Extent(DataObject object, long position, long length, long from, long to) {
  /**
   * An object with extents. It is encrypted with the key of the index that refers to it.
   *
   * @param stored its key is relative to the archive's folder
   * @param isExclusive whether all its extents are of one partition
   */
  public record DataObject(StoredObject stored, Compression compression, boolean isExclusive) {}
}
