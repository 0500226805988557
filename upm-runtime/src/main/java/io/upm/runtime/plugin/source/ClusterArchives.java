package io.upm.runtime.plugin.source;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.api.Names;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps copies of plugin archives in ConfigMaps of the runtime's namespace, so that a new runtime
 * Pod needs neither a plugin's source nor a volume.
 *
 * <p>A copy consists of a small index and of parts below a ConfigMap's size limit. The index is
 * created first and deleted last, so no part is ever left behind. A copy is trusted no more than a
 * source: it is read by its digest, and its signature is verified again. Thread-safe.
 */
public final class ClusterArchives {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterArchives.class);
  private static final int PART_BYTES = 768 << 10;
  private static final String PARTS = "parts";
  private static final String SIGNATURE = "signature";
  private static final String CONTENT = "content";
  private static final String INDEX = "index";

  private final KubernetesClient client;
  private final String namespace;
  private final PluginCache cache;

  /** The digests of the copies that this process has written or read completely. */
  private final Set<String> complete = ConcurrentHashMap.newKeySet();

  /** A stored archive. */
  public record Copy(String plugin, String engine, String digest) {}

  public ClusterArchives(KubernetesClient client, String namespace, PluginCache cache) {
    this.client = client;
    this.namespace = namespace;
    this.cache = cache;
  }

  public List<Copy> list() {
    return configMaps().withLabel(Names.LABEL_PLUGIN_ARCHIVE, INDEX).list().getItems().stream()
        .map(ConfigMap::getData)
        .map(data ->
            new Copy(
                data.getOrDefault("plugin", ""),
                data.getOrDefault("engine", ""),
                data.getOrDefault("digest", "")))
        .toList();
  }

  /** Copies an archive from the cache, unless the cluster has it already or the cache doesn't. */
  public synchronized void store(Copy copy) throws IOException {
    String digest = copy.digest();
    if (configMaps().withName(indexName(digest)).get() != null
        && (complete.contains(digest) || download(digest).isPresent())) {
      return;
    }
    complete.remove(digest);
    Optional<Path> zip = cache.find(digest);
    if (zip.isEmpty()) {
      return;
    }
    long parts = Math.ceilDiv(Files.size(zip.get()), PART_BYTES);
    ConfigMapBuilder index =
        newConfigMap(indexName(digest), INDEX)
            .addToData(
                Map.of(
                    "plugin",
                    copy.plugin(),
                    "engine",
                    copy.engine(),
                    "digest",
                    digest,
                    PARTS,
                    Long.toString(parts)));
    cache
        .signature(digest)
        .ifPresent(
            bytes -> index.addToBinaryData(SIGNATURE, Base64.getEncoder().encodeToString(bytes)));
    apply(index);
    try (InputStream content = Files.newInputStream(zip.get())) {
      for (int part = 0; part < parts; part++) {
        apply(
            newConfigMap(partName(digest, part), "part")
                .addToBinaryData(
                    CONTENT, Base64.getEncoder().encodeToString(content.readNBytes(PART_BYTES))));
      }
    }
    complete.add(digest);
  }

  /**
   * Returns an archive in the cache, after reading it from the cluster if necessary. A failure is
   * logged.
   */
  public Optional<Path> restore(String digest) {
    try {
      Optional<Path> cached = cache.find(digest);
      return cached.isPresent() ? cached : download(digest);
    } catch (IOException | KubernetesClientException e) {
      LOG.warn(
          "cannot read the plugin archive in ConfigMap {}: {}", indexName(digest), e.getMessage());
      return Optional.empty();
    }
  }

  public synchronized void delete(Copy copy) {
    complete.remove(copy.digest());
    ConfigMap index = configMaps().withName(indexName(copy.digest())).get();
    if (index != null) {
      for (int part = 0; part < countParts(index); part++) {
        configMaps().withName(partName(copy.digest(), part)).delete();
      }
      configMaps().resource(index).delete();
    }
  }

  private Optional<Path> download(String digest) throws IOException {
    ConfigMap index = configMaps().withName(indexName(digest)).get();
    if (index == null) {
      return Optional.empty();
    }
    try (PluginCache.Incoming incoming = cache.incoming()) {
      try (OutputStream into = incoming.open()) {
        for (int part = 0; part < countParts(index); part++) {
          into.write(
              bytes(configMaps().withName(partName(digest, part)).get(), CONTENT)
                  .orElse(new byte[0]));
        }
      }
      if (!incoming.digest().equals(digest)) {
        LOG.warn(
            "ignoring the plugin archive in ConfigMap {}, which is incomplete or damaged",
            indexName(digest));
        return Optional.empty();
      }
      complete.add(digest);
      return Optional.of(incoming.commit(bytes(index, SIGNATURE)));
    }
  }

  private static int countParts(ConfigMap index) {
    String parts = index.getData().getOrDefault(PARTS, "");
    return parts.matches("\\d{1,3}") ? Integer.parseInt(parts) : 0;
  }

  private static Optional<byte[]> bytes(@Nullable ConfigMap map, String key) {
    return Optional.ofNullable(map)
        .map(ConfigMap::getBinaryData)
        .map(data -> data.get(key))
        .map(Base64.getDecoder()::decode);
  }

  private void apply(ConfigMapBuilder map) {
    configMaps()
        .resource(map.build())
        .fieldManager("upm-plugin")
        .forceConflicts()
        .serverSideApply();
  }

  private static ConfigMapBuilder newConfigMap(String name, String role) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name)
        .addToLabels(Names.LABEL_PLUGIN_ARCHIVE, role)
        .endMetadata();
  }

  private NonNamespaceOperation<ConfigMap, ConfigMapList, Resource<ConfigMap>> configMaps() {
    return client.configMaps().inNamespace(namespace);
  }

  private static String indexName(String digest) {
    return "upm-plugin-" + digest;
  }

  private static String partName(String digest, int part) {
    return indexName(digest) + "-" + part;
  }
}
