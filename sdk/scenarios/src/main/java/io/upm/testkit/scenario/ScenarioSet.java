package io.upm.testkit.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A UnitSet under test, with the ids that it has acknowledged. Adapters use its public methods. */
public final class ScenarioSet {
  final SetManifest manifest;
  final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  private final ScenarioRun run;
  private final ScenarioNamespace objects;

  ScenarioSet(ScenarioRun run, SetManifest manifest) {
    this.run = run;
    this.objects = run.namespace;
    this.manifest = manifest;
  }

  public String name() {
    return manifest.name;
  }

  public String namespace() {
    return objects.name();
  }

  public String unit(int ordinal) {
    return name() + "-" + ordinal;
  }

  public List<String> units() {
    return IntStream.range(0, manifest.spec.path("units").asInt()).mapToObj(this::unit).toList();
  }

  public String primary() {
    return Eventually.returns(
        name() + " has a primary",
        () -> {
          String primary = run.engine.primary(this);
          assertThat(primary).isIn(units());
          return primary;
        });
  }

  public List<String> replicas() {
    String primary = primary();
    return units().stream().filter(unit -> !unit.equals(primary)).toList();
  }

  /** Returns the current value of a key of the set's Secret. */
  public String password(String key) {
    return Objects.requireNonNull(manifest.passwords.get(key), "The Secret has no key " + key);
  }

  /** Returns a value of any Secret in the set's namespace, such as the certificate of a CA. */
  public String secretValue(String secret, String key) {
    return new String(
        Base64.getDecoder().decode(requireField("Secret", secret, "/data/" + key)), UTF_8);
  }

  /** Returns the IP address of a unit's Pod. It changes with each new Pod. */
  public String address(String unit) {
    return requireField("Pod", unit, "/status/podIP");
  }

  /** Returns the ClusterIP of the read-write Service. */
  public String readWriteAddress() {
    return requireField("Service", name() + "-readwrite", "/spec/clusterIP");
  }

  /** Returns {@code host:port} for a port of a unit's NodePort Service. */
  public String nodePortAddress(String unit, String portName) {
    JsonNode port =
        objects
            .get("Service", unit + "-svc")
            .at("/spec/ports")
            .valueStream()
            .filter(one -> one.path("name").asText().equals(portName))
            .findFirst()
            .orElseThrow();
    return requireField("Pod", unit, "/status/hostIP") + ":" + port.path("nodePort").asInt();
  }

  /** Runs a program in the engine's container, and returns its output. */
  public String exec(String unit, String... command) {
    return tryExec(unit, command).requireSuccess();
  }

  CommandResult tryExec(String unit, String... command) {
    var arguments =
        new ArrayList<>(List.of("kubectl", "exec", "-n", namespace(), unit, "-c", type(), "--"));
    arguments.addAll(List.of(command));
    return run.terminal.run(arguments);
  }

  /** Runs the command line tool in the set's namespace. */
  public CommandResult upm(String... arguments) {
    var command = new ArrayList<>(List.of("upm"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--namespace", namespace()));
    return run.terminal.run(command);
  }

  /** Returns the text of {@code upm status}. */
  public String status() {
    return run.engine.status(this).output();
  }

  /**
   * Runs the first command in status that contains the pattern, and returns whether there was one.
   */
  public boolean followAdviceIfGiven(String pattern) {
    Optional<String> command = advisedCommand(pattern);
    command.ifPresent(line -> run.terminal.paste(line).requireSuccess());
    return command.isPresent();
  }

  /** Creates a GrpcCall for a unit. {@code fields} are further fields of its spec. */
  public void startCall(String callName, String unit, String action, Map<String, ?> fields) {
    var spec = new HashMap<String, Object>(fields);
    spec.putAll(Map.of("targetUnit", unit, "type", type(), "action", action));
    objects.apply("GrpcCall", callName, Map.of("spec", spec));
  }

  public void setParameter(String parameter, String value) {
    manifest.setParameter(parameter, value);
    applySpec();
  }

  public void revertParameter(String parameter) {
    manifest.revertParameter(parameter);
    applySpec();
  }

  String type() {
    return manifest.spec.path("type").asText();
  }

  JsonNode topologyStatus() {
    return objects.get(run.engine.replication().require().kind(), name()).path("status");
  }

  /** Returns a replica, or the only unit. */
  String replicaOrOnlyUnit() {
    return replicas().stream().findFirst().orElse(unit(0));
  }

  void create() {
    if (!manifest.passwords.isEmpty()) {
      applySecret(manifest.secretName(), manifest.passwords);
    }
    applySpec();
  }

  /** Applies the spec, and waits until the runtime has seen it. */
  void applySpec() {
    objects.apply("UnitSet", name(), Map.of("spec", manifest.spec));
    Eventually.holds(
        "the runtime has seen the spec",
        () -> ScenarioNamespace.isObserved(objects.get("UnitSet", name())));
  }

  /** Applies the spec, and returns the refusal if the API server or the webhook finds a mistake. */
  Optional<String> tryApplyingSpec() {
    try {
      applySpec();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getStatus() == null || e.getCode() >= 500) {
        throw e;
      }
      return Optional.of(e.getStatus().getMessage());
    }
  }

  void scaleTo(int units) {
    manifest.setField("units", units);
    applySpec();
  }

  /** Takes over the number of units that a command has set. */
  void adoptUnitCount() {
    manifest.setField("units", objects.get("UnitSet", name()).at("/spec/units").asInt());
  }

  /** Creates this set with {@code upm restore}, from the newest backup and logs of another. */
  void restoreLatestOf(ScenarioSet source) throws IOException {
    if (!manifest.passwords.isEmpty()) {
      applySecret(manifest.secretName(), manifest.passwords);
    }
    Path file = Files.writeString(Files.createTempFile("upm-restore", ".yaml"), manifest.toYaml());
    try {
      run.engine
          .operate(this, "restore", name(), "--from", source.name(), "--filename", file.toString())
          .requireSuccess();
    } finally {
      Files.delete(file);
    }
  }

  /** Returns this set as a client sees it that doesn't notice later changes of the passwords. */
  ScenarioSet withCurrentPasswords() throws IOException {
    var copy = new SetManifest(run.engine.manifest(), name(), units().size());
    copy.passwords.putAll(manifest.passwords);
    return new ScenarioSet(run, copy);
  }

  void applySecret(String secret, Map<String, String> values) {
    objects.apply("Secret", secret, Map.of("stringData", values));
    refreshMountedSecrets();
  }

  /** A changed annotation makes the kubelet update a Pod's volumes without its usual delay. */
  void refreshMountedSecrets() {
    units().forEach(unit -> objects.touch("Pod", unit, "scenarios.upm.io/refreshed-at"));
  }

  void deleteKeepingVolumes() {
    objects.delete("UnitSet", name());
    objects.awaitGone("UnitSet", name());
    for (String unit : units()) {
      objects.awaitGone("Unit", unit);
      objects.awaitGone("Pod", unit);
    }
  }

  List<String> pvcs(String unit) {
    return manifest
        .spec
        .path("storages")
        .valueStream()
        .map(storage -> unit + "-" + storage.path("name").asText())
        .toList();
  }

  SetFaults faults() {
    return new SetFaults(this, objects);
  }

  BackgroundWriter startWriter() {
    return new BackgroundWriter(() -> run.engine.openWriter(this), acknowledged);
  }

  void writeSome() {
    try (var writer = startWriter()) {
      writer.awaitMoreWrites();
    }
  }

  /**
   * A unit that can't be read is a timeout. One that answers and keeps lacking ids has lost data.
   */
  void verifyData(String unit) {
    Set<Long> expected = Set.copyOf(acknowledged);
    if (!Eventually.returns(unit + " can be read", () -> run.engine.read(this, unit))
        .containsAll(expected)) {
      String expectation = unit + " has every acknowledged write";
      DataSafety.verify(
          expectation,
          () ->
              Eventually.holds(
                  expectation, () -> run.engine.read(this, unit).containsAll(expected)));
    }
  }

  boolean isReady() {
    return objects.isReady("UnitSet", name())
        && objects.get("UnitSet", name()).at("/status/readyUnits").asInt() == units().size()
        && units().stream().allMatch(unit -> objects.isReady("Unit", unit))
        && (run.engine.replication().value().isEmpty()
            || topologyStatus().path("ready").asBoolean());
  }

  void awaitReady() {
    Eventually.holds(name() + " is ready", this::isReady);
  }

  /**
   * Checks how every scenario must end: writes succeed, every unit has all data, and status reports
   * no problem.
   */
  void verifyHealthyWithAllData() {
    awaitReady();
    writeSome();
    units().forEach(this::verifyData);
    if (objects.get("UnitSet", name()).path("spec").has("restoreFrom")) {
      run.engine.completeRestore(this);
    }
    Eventually.holds("upm status exits with 0", () -> run.engine.status(this).exitCode() == 0);
  }

  /** Waits until status reports a problem with these words, and returns it. */
  String awaitProblem(String words) {
    return Eventually.returns(
        "status mentions \"%s\"".formatted(words), () -> problemWith(words).orElseThrow());
  }

  /** Ignores line breaks, and the list of connection Secrets, which a healthy set has too. */
  Optional<String> problemWith(String words) {
    return Optional.of(run.engine.status(this))
        .filter(status -> status.exitCode() != 0)
        .map(CommandResult::output)
        .map(text -> text.replaceAll("(?m)^Connection Secrets:.*$", ""))
        .map(text -> text.replaceAll("\\s+", " "))
        .filter(text -> text.contains(words));
  }

  /**
   * Waits for the advice and runs it once, so that advice which fails as typed fails the scenario.
   */
  void followAdvice(String pattern) {
    String command =
        Eventually.returns(
            "status advises " + pattern, () -> advisedCommand(pattern).orElseThrow());
    run.terminal.paste(command).requireSuccess();
  }

  void assertNoDataLossOffered() {
    assertThat(status()).doesNotContainPattern("(?i)accept-?data-?loss");
  }

  private Optional<String> advisedCommand(String pattern) {
    return Terminal.commandsIn(status()).stream()
        .filter(Pattern.compile(pattern).asPredicate())
        .findFirst();
  }

  /** Many clients would take an empty host name for localhost. */
  private String requireField(String kind, String object, String pointer) {
    String value = objects.get(kind, object).at(pointer).asText();
    if (value.isEmpty()) {
      throw new IllegalStateException("%s %s has no %s yet.".formatted(kind, object, pointer));
    }
    return value;
  }
}
