package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimeWindowTest {
  private static Instant at(String time) {
    return Instant.parse(time + ":00Z");
  }

  @Test
  void readsWindowsAsPeopleTypeThem() {
    assertThat(
            window(
                "{'days':[' Sunday','SAT','sat'],'from':'9:30','to':'24:00','timeZone':'america/new york'}"))
        .isEqualTo(new TimeWindow(List.of("sat", "sun"), "09:30", "00:00", "America/New_York"));
    assertThat(window("{'from':22,'to':'0400'}").describe()).isEqualTo("daily 22:00-04:00 UTC");
    Map.of(
            "{'from':'24:30','to':'1'}", "window.from",
            "{'from':'1','to':'10pm'}", "window.to",
            "{'from':'1','to':'2','days':['s']}", "window.days",
            "{'from':'1','to':'2','timeZone':'Berlin'}", "window.timeZone")
        .forEach(
            (spec, field) -> assertThatThrownBy(() -> window(spec)).hasMessageStartingWith(field));
  }

  @Test
  void endsOnTheNextDay() {
    TimeWindow night = window("{'days':['sun'],'from':'22:00','to':'04:00'}");

    assertThat(night.contains(at("2027-03-01T03:59"))).isTrue();
    assertThat(night.nextOpen(at("2027-03-01T04:00"))).isEqualTo(at("2027-03-07T22:00"));
  }

  @Test
  void followsDaylightSavingTime() {
    TimeWindow skipped =
        window("{'days':['sun'],'from':'02:00','to':'03:00','timeZone':'Europe/Berlin'}");
    TimeWindow cut =
        window("{'days':['sun'],'from':'02:30','to':'03:15','timeZone':'Europe/Berlin'}");

    assertThat(skipped.nextOpen(at("2027-03-27T00:00"))).isEqualTo(at("2027-04-04T00:00"));
    assertThat(cut.nextOpen(at("2027-03-27T00:00"))).isEqualTo(at("2027-03-28T01:00"));
    assertThat(skipped.contains(at("2027-10-31T00:00"))).isTrue();
    assertThat(skipped.contains(at("2027-10-31T01:59"))).isTrue();
    assertThat(skipped.contains(at("2027-10-31T02:00"))).isFalse();
  }

  /**
   * The oracle reads the wall clock every quarter of an hour, in the weeks when clocks go forward.
   */
  @Test
  void findsTheFirstMomentAtWhichAllWindowsAreOpen() {
    var random = new Random(44);
    List<String> zones = List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Kathmandu");
    Supplier<String> time =
        () -> LocalTime.of(random.nextInt(24), 15 * random.nextInt(4)).toString();
    var outcomes = new HashSet<Boolean>();
    for (int round = 0; round < 300; round++) {
      List<TimeWindow> windows =
          Stream.generate(() ->
                  new TimeWindow(
                      random.ints(3, 0, 7).distinct().mapToObj(TimeWindow.DAYS::get).toList(),
                      time.get(),
                      time.get(),
                      zones.get(random.nextInt(zones.size()))))
              .limit(1 + random.nextInt(3))
              .toList();
      Instant start = at("2027-03-08T00:00").plus(Duration.ofHours(random.nextInt(21 * 24)));
      Instant limit = start.plus(Duration.ofDays(8));

      Optional<Instant> expected =
          Stream.iterate(start, limit::isAfter, moment -> moment.plus(Duration.ofMinutes(15)))
              .filter(moment -> windows.stream().allMatch(window -> showsOpen(window, moment)))
              .findFirst();

      assertThat(TimeWindow.nextOpenTogether(windows, start, limit))
          .as("%s from %s", windows, start)
          .isEqualTo(expected);
      outcomes.add(expected.isPresent());
    }
    assertThat(outcomes).hasSize(2);
  }

  private static boolean showsOpen(TimeWindow window, Instant moment) {
    ZonedDateTime clock = moment.atZone(ZoneId.of(window.timeZone()));
    String time = clock.toLocalTime().toString();
    boolean today =
        window.days().contains(TimeWindow.DAYS.get(clock.getDayOfWeek().getValue() - 1));
    boolean yesterday =
        window.days().contains(TimeWindow.DAYS.get(clock.getDayOfWeek().minus(1).getValue() - 1));
    boolean begun = time.compareTo(window.from()) >= 0;
    boolean notOver = time.compareTo(window.to()) < 0;
    return window.from().compareTo(window.to()) < 0
        ? today && begun && notOver
        : (today && begun) || (yesterday && notOver);
  }

  private static TimeWindow window(String spec) {
    return TicketSamples.window(spec);
  }
}
