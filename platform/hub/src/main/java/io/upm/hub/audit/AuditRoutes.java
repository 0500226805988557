package io.upm.hub.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.store.HubDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists, exports and verifies the audit log. */
final class AuditRoutes {
  private static final int EXPORT_PAGE_SIZE = 200;

  private record Page(List<AuditEntry> items, @Nullable String nextCursor) {}

  private final HubDatabase database;
  private final AuditChain chain;
  private final HubAccess access;
  private final AccountDirectory accounts;

  AuditRoutes(HubDatabase database, AuditChain chain, HubAccess access, AccountDirectory accounts) {
    this.database = database;
    this.chain = chain;
    this.access = access;
    this.accounts = accounts;
  }

  void addTo(ApiRoutes routes) {
    routes.get("/me/changes/{id}", this::ownOutcome);
    routes.get("/audit", forAuditors(this::list));
    routes.get("/audit/export", forAuditors(this::export));
    routes.get("/audit/verify", forAuditors(_ -> ApiReply.ok(chain.verify())));
  }

  private ApiReply ownOutcome(ApiCall call) {
    String id = call.path("id");
    return Optional.of(id)
        .filter(_ -> id.matches("\\d{1,18}"))
        .flatMap(_ -> accounts.byName(call.caller().name()))
        .flatMap(account -> AuditSearch.outcomeOf(database, Long.parseLong(id), account))
        .map(ApiReply::ok)
        .orElseThrow(() -> ApiProblem.notFound("Change", id));
  }

  private ApiRoutes.Handler forAuditors(ApiRoutes.Handler handler) {
    return call -> {
      access.require(call.caller(), HubPermission.READ_AUDIT);
      return handler.handle(call);
    };
  }

  private ApiReply list(ApiCall call) {
    int limit = call.limit();
    long before = call.query("cursor").map(AuditRoutes::parseCursor).orElse(Long.MAX_VALUE);
    List<AuditEntry> entries = AuditSearch.of(call).page(database, before, limit + 1);
    return ApiReply.ok(
        entries.size() > limit
            ? new Page(entries.subList(0, limit), String.valueOf(entries.get(limit - 1).sequence()))
            : new Page(entries, null));
  }

  private static long parseCursor(String text) {
    if (!text.matches("\\d{1,18}")) {
      throw ApiProblem.notAllowed("cursor", text, "the nextCursor of the previous page");
    }
    return Long.parseLong(text);
  }

  private ApiReply export(ApiCall call) {
    String format =
        RequestFields.parseChoice(
            "format", call.query("format").orElse("jsonl"), List.of("jsonl", "csv"));
    AuditSearch search = AuditSearch.of(call);
    ApiReply reply =
        format.equals("csv")
            ? ApiReply.streamed(
                "text/csv;charset=utf-8",
                output -> {
                  output.write(AuditEntry.CSV_HEADER.getBytes(UTF_8));
                  writeAll(search, AuditEntry::toCsv, output);
                })
            : ApiReply.streamed(
                "application/x-ndjson",
                output ->
                    writeAll(search, entry -> HubJson.MAPPER.valueToTree(entry) + "\n", output));
    return reply.withHeader(
        "Content-Disposition", "attachment; filename=\"upm-audit.%s\"".formatted(format));
  }

  /** Reads page by page, so that a slow client holds no connection to the store. */
  private void writeAll(
      AuditSearch search, Function<AuditEntry, String> format, OutputStream output)
      throws IOException {
    List<AuditEntry> page = search.page(database, Long.MAX_VALUE, EXPORT_PAGE_SIZE);
    while (!page.isEmpty()) {
      for (AuditEntry entry : page) {
        output.write(format.apply(entry).getBytes(UTF_8));
      }
      page = search.page(database, page.getLast().sequence(), EXPORT_PAGE_SIZE);
    }
  }
}
