/** Tests when maintenance windows are open, how their settings are validated, and the renewal CronJob's schedule. */
import assert from "node:assert/strict";
import {
  formatWindowTime,
  isWindowOpen,
  longestClosedTime,
  type Maintenance,
  nextWindowStart,
  type Weekday,
} from "../../../../components/maintenance/windows.ts";
import { renewalScheduleInWindows } from "../../../../components/rollout/renewalWindows.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { DAY_MS, HOUR_MS } from "../../../../kafka/values/units.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { settings } from "../../../support/settings/deployments.ts";
import { settingsProblems, violatedRules } from "../../../support/settings/load.ts";

const berlin = (days: Weekday[], from: string, to: string) => ({
  timeZone: "Europe/Berlin",
  windows: [{ days, from, to }],
});
const openAt = (maintenance: Maintenance, ...times: string[]) =>
  times.map((time) => isWindowOpen(maintenance, new Date(`${time}Z`)));
const next = (maintenance: Maintenance, time: string) =>
  nextWindowStart(maintenance, new Date(`${time}Z`))
    ?.toISOString()
    .slice(0, 16);
const TLS = { security: { mode: "scram-tls" }, kafka: { replicas: 3 } } satisfies SettingsInput;

describe("a maintenance window", () => {
  it("is open from its start until just before its end, in its time zone", () => {
    const window = berlin(["Tue", "Thu"], "02:00", "04:00");
    const times = ["00:59:59", "01:00", "02:59:59", "03:00"].map((time) => `2027-01-05T${time}`);
    assert.deepEqual(openAt(window, ...times), [false, true, true, false]);
    assert.equal(next(window, "2027-01-05T00:59:59"), "2027-01-05T01:00");
    assert.equal(next(window, "2027-01-05T01:30"), "2027-01-07T01:00");
    assert.equal(formatWindowTime(window, new Date("2027-07-06T00:00Z")), "Tue 2027-07-06 02:00 (Europe/Berlin)");
  });

  it("continues past midnight into the next week", () => {
    const window = berlin(["Sat"], "23:00", "01:00");
    assert.deepEqual(openAt(window, "2027-01-01T23:30", "2027-01-02T23:30", "2027-01-03T00:00"), [false, true, false]);
    assert.equal(longestClosedTime(window), 7 * DAY_MS - 2 * HOUR_MS);
  });

  it("follows the clocks when daylight saving time begins and ends", () => {
    assert.equal(next(berlin(["Sun"], "02:30", "04:00"), "2027-03-27T12:00"), "2027-03-28T01:00");
    const short = berlin(["Sun"], "02:00", "02:30");
    assert.equal(next(short, "2027-03-21T02:00"), "2027-04-04T00:00");
    assert.deepEqual(openAt(short, "2027-10-31T00:15", "2027-10-31T00:45", "2027-10-31T01:15"), [true, false, true]);
  });

  it("never closes if there is none, or if the windows cover the week", () => {
    const always = berlin(["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"], "00:00", "00:00");
    for (const window of [always, { timeZone: "UTC", windows: [] }])
      assert.deepEqual(
        [openAt(window, "2027-01-01T12:00"), next(window, "2027-01-01T12:00"), longestClosedTime(window)],
        [[true], undefined, 0],
      );
  });

  it("must have valid times and a time zone that Kubernetes knows", () => {
    const paths = (maintenance: object) =>
      settingsProblems({ maintenance }).flatMap(({ severity, path }) => (severity === "error" ? path : []));
    for (const timeZone of ["Europe/Bern", "Europe/BERLIN", "PST", "+01:00"])
      assert.deepEqual(paths({ timeZone }), ["maintenance.timeZone"], timeZone);
    for (const timeZone of ["Asia/Kolkata", "America/Argentina/Buenos_Aires", "Etc/GMT+1"])
      assert.deepEqual(paths({ timeZone }), [], timeZone);
    assert.deepEqual(paths(berlin(["Mon"], "2:00", "24:00")), [
      "maintenance.windows[0].from",
      "maintenance.windows[0].to",
    ]);
  });

  it("is refused if it is too rare for the certificates, with a remedy that works", () => {
    const maintenance = berlin(["Sun"], "02:00", "04:00");
    const short = { ...TLS, maintenance, certificates: { duration: "20d", renewBefore: "7d" } };
    const problem = settingsProblems(short).find(({ rule }) => rule === "maintenance-window-too-rare");
    const set = [...(problem?.remedy ?? "").matchAll(/set (\S+)=(\w+)/g)].map(([, key = "", to]) => [key, to] as const);
    assert.equal(set.length, 2);
    assert.deepEqual(violatedRules(short, Object.fromEntries(set)), violatedRules(TLS));
  });
});

describe("the renewal CronJob with maintenance windows", () => {
  const cronJob = (input: SettingsInput): string =>
    JSON.stringify(
      listKubernetesObjects(componentSpecsForSettings(settings(input))).find(
        ({ kind, name }) => kind === "CronJob" && name === "kafka-renewals",
      ),
    );

  it("runs every day at the windows' hours, in their time zone", () => {
    const text = cronJob({ ...TLS, maintenance: berlin(["Sat"], "23:30", "01:00") });
    assert.match(text, /"schedule":"30 0,1,23 \* \* \*","timeZone":"Europe\/Berlin".*maintenance/);
    assert.equal(renewalScheduleInWindows(DAY_MS, berlin(["Sat"], "23:30", "01:00")), "30 * * * *");
  });

  it("is unchanged without windows", () => {
    const text = cronJob({ ...TLS, maintenance: { timeZone: "Europe/Berlin" } });
    assert.match(text, /"schedule":"43 3 \* \* \*","timeZone":"Etc\/UTC"/);
    assert.doesNotMatch(text, /maintenance/);
  });
});
