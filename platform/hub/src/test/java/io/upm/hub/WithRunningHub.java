package io.upm.hub;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new hub, in which admin has signed in. */
abstract class WithRunningHub {
  Path data;
  @AutoClose HubFixture fixture;
  HubTestClient anonymous;
  HubTestClient admin;

  @BeforeEach
  void startHub(@TempDir Path directory) {
    data = directory;
    fixture = new HubFixture(directory, settings());
    anonymous = fixture.anonymous;
    admin = fixture.admin();
  }

  Map<String, String> settings() {
    return Map.of();
  }

  HubTestClient.Answer createProject(HubTestClient client, String name) {
    return client.post(InMemoryFeatures.PROJECTS, Map.of("name", name));
  }

  HubTestClient.Answer login(HubTestClient client, String name, String password) {
    return client.post("/session", Map.of("name", name, "password", password));
  }
}
