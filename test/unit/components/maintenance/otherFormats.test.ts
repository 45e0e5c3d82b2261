/** Checks the windows of other tools in `import` and in stack files, and how `check` and `render` report windows. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { formatWindows } from "../../../../cli/commands/check.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { parseOtherToolsWindows } from "../../../../components/maintenance/otherFormats.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";
import { settingsProblems } from "../../../support/settings/load.ts";
import { importedFile } from "../../cli/import/importedFile.ts";
import { cluster, inFolder, specs } from "../../cli/import/strimziFixtures.ts";

const NIGHT = { days: ["Sat"], from: "22:30", to: "01:00" } as const;

describe("the windows of other tools", () => {
  for (const [text, expected] of [
    ["* * 3-4 ? * MON-WED,SAT *", "Mon,Tue,Wed,Sat 03:00 05:00"],
    ["* * 22-1 ? * 7,1", "Sun,Sat 00:00 02:00; Sun,Sat 22:00 00:00"],
    ["* 15-44 2 * * ?", "Sun,Mon,Tue,Wed,Thu,Fri,Sat 02:15 02:45"],
    ["* * * ? * fri-sun", "Sun,Fri,Sat 00:00 00:00"],
    ["* * 1 1/1 1-12 MON/2", "Mon 01:00 02:00"],
    ["Sat:23:00-Sun:01:30", "Sat 23:00 01:30"],
    ["sat:01:00-mon:02:00", undefined],
    ["0 0 2 ? * SUN", undefined],
    ["* * 2 1 * ?", undefined],
    ["* * 2 ? * 6#3", undefined],
    ["* 0/5 * ? * SUN", undefined],
  ] as const)
    it(`are ${expected ?? "unknown"} for ${text}`, () => {
      assert.equal(
        parseOtherToolsWindows(text)
          ?.map(({ days, from, to }) => `${days.join()} ${from} ${to}`)
          .join("; "),
        expected,
      );
    });

  it("are imported from Strimzi, with a note only for an expression that has no equivalent", () => {
    const text = cluster({
      Kafka: { ...specs().Kafka, maintenanceTimeWindows: ["* * 3-4 ? * SAT,SUN", "* * 2 1 * ?"] },
      KafkaTopic: { ...specs().KafkaTopic, config: {} },
    });
    const file = importedFile(inFolder({ "all.yaml": text }, (folder) => readClusterFromStrimzi(folder)));
    assert.deepEqual(file.at("maintenance"), { windows: [{ days: ["Sun", "Sat"], from: "03:00", to: "05:00" }] });
    assert.deepEqual(
      file.notes.map((note) => note.split(":")[0]),
      ["the passwords that Strimzi has generated", 'maintenanceTimeWindows "* * 2 1 * ?"'],
    );
  });
});

describe("keys and values of other tools", () => {
  const topic = (settings: object) => ({ topics: { items: { parcels: settings } } });
  const window = (settings: object) => ({
    maintenance: { timeZone: "Europe/Oslo", windows: [{ ...NIGHT, ...settings }] },
  });
  for (const [input, remedy] of [
    [topic({ partitionCount: 12 }), "use partitions instead"],
    [topic({ partitions_count: 12 }), "use partitions instead"],
    [topic({ replicaCount: 3 }), "use replicationFactor instead"],
    [topic({ configuration: { "segment.ms": 1 } }), "use config instead"],
    [topic({ spec: { partitions: 3 } }), "move its keys directly under topics.items.parcels"],
    [
      { maintenanceTimeWindows: ["* * 3 ? * SAT"] },
      'write { days: [Sat], from: "03:00", to: "04:00" } in the list maintenance.windows',
    ],
    [{ kafka: { maintenanceWindow: "nightly" } }, "write the days and times in maintenance.windows"],
    [{ maintenance: { windows: ["sun:05:00-sun:06:00"] } }, 'write { days: [Sun], from: "05:00", to: "06:00" }'],
    [window({ days: ["Fri-Mon"] }), "list each day: Sun, Mon, Fri, Sat"],
    [
      {
        connect: {
          enabled: true,
          connectors: { a: { class: "A", prefixes: ["a"], connectorConfiguration: { b: 1 } } },
        },
      },
      "write its properties under",
    ],
    [window({ duration: "2h" }), "use to, which"],
    [window({ days: ["TU"] }), "did you mean Tue?"],
    [window({ days: ["thursday"] }), "did you mean Thu?"],
  ] as const)
    it(`get one remedy that names the setting for ${JSON.stringify(input)}`, () => {
      const remedies = settingsProblems({ preset: "none", ...input }).map((problem) =>
        problem.remedy.slice(0, remedy.length),
      );
      assert.deepEqual(remedies, [remedy]);
    });
});

describe("the commands", () => {
  it("print each window with its length and its next opening", () => {
    const [, row] = formatWindows(
      { maintenance: { timeZone: "Europe/Oslo", windows: [NIGHT] } },
      new Date("2027-01-04T12:00Z"),
    );
    assert.match(row ?? "", /^Sat 22:30 to 01:00 +2h 30m +Sat 2027-01-09 22:30 \(Europe\/Oslo\)$/);
  });

  it("report that rendered manifests ignore the windows", async function () {
    this.timeout(120_000);
    const out = mkdtempSync(join(tmpdir(), "rendered-"));
    try {
      const flags = ["--preset", "none", "--set", `maintenance.windows=${JSON.stringify([NIGHT])}`, "--out", out];
      const { stdout, stderr } = await runCommandInProcess("render", flags);
      assert.match(stdout, /restarts pods at any time/, stderr);
    } finally {
      rmSync(out, { recursive: true });
    }
  });
});
