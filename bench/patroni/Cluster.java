import module java.base;
import module java.net.http;

/** Three PostgreSQL servers and their manager. This is all that differs between the sides. */
interface Cluster {
  String name();

  /** The period of the manager's checks. A fault comes at a random point in it. */
  int loopSeconds();

  List<String> hosts() throws Exception;

  boolean reportsHealthy() throws Exception;

  void switchOver(String from) throws Exception;

  ProcessHandle postmaster(String host) throws Exception;

  /** The UnitSet of examples/postgresql.yaml. */
  record Upm(String name, int loopSeconds, String namespace) implements Cluster {
    @Override
    public List<String> hosts() throws Exception {
      return List.of(get("pods", ".items[*].status.podIP").split(" "));
    }

    @Override
    public boolean reportsHealthy() throws Exception {
      return get("postgresreplication/orders", ".status.ready").equals("true");
    }

    /** Swaps the primary and a standby in the spec. */
    @Override
    public void switchOver(String from) throws Exception {
      String topology = "postgresreplication/orders";
      // After a failover, the spec may still list the primary as a standby.
      int index = get(topology, ".spec.standby[0].name").equals(podMetadata(from, "name")) ? 1 : 0;
      swapPrimary(topology, "primary", "standby", index);
    }

    void swapPrimary(String topology, String primary, String replicas, int index) throws Exception {
      String patch =
          """
          [{"op": "move", "from": "/spec/%1$s", "path": "/spec/%2$s/-"},
           {"op": "move", "from": "/spec/%2$s/%3$d", "path": "/spec/%1$s"},
           {"op": "remove", "path": "/spec/%1$s/isolated"}]\
          """
              .formatted(primary, replicas, index);
      kubectl("patch", topology, "--type=json", "--patch=" + patch);
    }

    @Override
    public ProcessHandle postmaster(String host) throws Exception {
      return processesOf(host)
          .filter(process -> read(process, "comm").strip().equals("postgres"))
          .filter(process -> !read(process, "cmdline").startsWith("postgres: "))
          .filter(process -> process.children().findAny().isPresent())
          .findAny()
          .orElseThrow();
    }

    Stream<ProcessHandle> processesOf(String host) throws Exception {
      String uid = podMetadata(host, "uid");
      return ProcessHandle.allProcesses().filter(process -> read(process, "cgroup").contains(uid));
    }

    static String read(ProcessHandle process, String file) {
      try {
        return Files.readString(Path.of("/proc/" + process.pid(), file));
      } catch (IOException e) {
        return ""; // The process has ended.
      }
    }

    private String podMetadata(String host, String field) throws Exception {
      return get("pods", ".items[?(@.status.podIP=='%s')].metadata.%s".formatted(host, field));
    }

    String get(String resource, String path) throws Exception {
      return kubectl("get", resource, "--output=jsonpath={" + path + "}");
    }

    String kubectl(String... arguments) throws Exception {
      var command = new ArrayList<>(List.of("kubectl", "--namespace", namespace));
      command.addAll(List.of(arguments));
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      String output = process.inputReader().readAllAsString();
      if (process.waitFor() != 0) {
        throw new IOException(command + " failed.");
      }
      return output;
    }
  }

  /** The members that start_patroni has started, with their folders in the working directory. */
  record Patroni(String name, int loopSeconds, String addressPrefix) implements Cluster {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Override
    public List<String> hosts() {
      return List.of(addressPrefix + 1, addressPrefix + 2, addressPrefix + 3);
    }

    @Override
    public boolean reportsHealthy() throws Exception {
      String members = send(request(hosts().getFirst(), "cluster"));
      return Pattern.compile("\"quorum_standby\", \"state\": \"streaming\"")
              .matcher(members)
              .results()
              .count()
          == 2;
    }

    @Override
    public void switchOver(String from) throws Exception {
      String to = hosts().get((hosts().indexOf(from) + 1) % hosts().size());
      String body = "{\"leader\": \"%s\", \"candidate\": \"%s\"}".formatted(from, to);
      send(request(from, "switchover").POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    @Override
    public ProcessHandle postmaster(String host) throws IOException {
      String pid = Files.readAllLines(Path.of(host, "data", "postmaster.pid")).getFirst();
      return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    private static HttpRequest.Builder request(String host, String path) {
      return HttpRequest.newBuilder(URI.create("http://%s:8008/%s".formatted(host, path)))
          .timeout(Duration.ofMinutes(1));
    }

    private static String send(HttpRequest.Builder request) throws Exception {
      var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException(response + ": " + response.body());
      }
      return response.body();
    }
  }
}
