/** Tests which settings the change rules compare with after an interrupted deployment. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { withEdits } from "../../../../../components/shared/settings/path.ts";
import { SettingsError } from "../../../../../components/shared/settings/problem.ts";
import type { MigrationPhase } from "../../../../../kafka/coordination.ts";
import { type AppliedSettingsByPath, flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { parseRolloutRecord } from "../../../../../stacks/state/formats.ts";
import {
  formatInterruptedRemedy,
  nextRolloutRecord,
  unfinishedNodeSettings,
} from "../../../../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../../../../stacks/state/read.ts";
import { formatPodSetLines } from "../../../../../stacks/state/restartPlan.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { loadTeamSettings, uncheckedSettings } from "../../../../support/settings/changes.ts";
import { readAdvice } from "../../../../support/trials/advice.ts";

const FORMER = { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } };
const NEXT = { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } };
const ALONE: SettingsInput = { security: { mode: "plaintext" } };
const BESIDE: SettingsInput = { security: { mode: "plaintext", alongside: { mode: "scram-tls", listeners: NEXT } } };
const IN_USE: SettingsInput = {
  listeners: NEXT,
  security: { mode: "scram-tls", alongside: { mode: "plaintext", listeners: FORMER } },
};
const OVER: SettingsInput = { listeners: NEXT, security: { mode: "scram-tls" } };
const certs = (generation: number, rotation: "done" | "trust" | "sign"): SettingsInput => ({
  security: { mode: "scram-tls" },
  certificates: { authority: { generation, rotation } },
});
const words = (generation: number, rotation: "done" | "trust" | "use"): SettingsInput => ({
  security: { mode: "scram-tls", platformPasswords: { generation, rotation } },
});

/** Simulates a stack's deployments, which finish or are interrupted. A rejected deployment changes nothing. */
class Ups {
  private last: PreviousUpdate = {};

  private up(input: SettingsInput, ends: boolean): void {
    const settings = uncheckedSettings(input);
    enforceChangeRules(this.last.applied, settings, unfinishedNodeSettings(this.last));
    const applied = flattenAppliedSettings(settings);
    const record = nextRolloutRecord(this.last, applied, formatPodSetLines(settings));
    this.last = ends ? { applied, record, stepsFinished: record.number } : { ...this.last, record };
  }

  done(input: SettingsInput): this {
    this.up(input, true);
    return this;
  }
  cutShort(input: SettingsInput): this {
    this.up(input, false);
    return this;
  }
  /** Returns the rules' error message, and fails if the rules accept the change. */
  refused(input: SettingsInput): string {
    try {
      this.up(input, false);
    } catch (error) {
      if (error instanceof SettingsError) return error.message;
      throw error;
    }
    return assert.fail("not refused");
  }
  /** Deploys the refused stack file with the assignments of its remedy, and returns that file. */
  followRemedy(input: SettingsInput): SettingsInput {
    const { steps } = readAdvice(this.refused(input), "dev", input);
    const edited = withEdits(
      input,
      steps.flatMap((step) => (step.kind === "edit" ? step.edits : [])),
    );
    this.done(edited);
    return edited;
  }
}

describe("a change after an interrupted deployment", () => {
  const MODE = /^ +\[security-in-one-step\] security\./m;
  const AUTHORITY = /^ +\[authority-rotated-at-once\] certificates\.authority/m;
  const PASSWORDS = /^ +\[platform-passwords-at-once\] security\.platformPasswords/m;
  const FORKS: readonly (readonly [string, RegExp, SettingsInput, SettingsInput, SettingsInput])[] = [
    [
      "R-LSN-02 cannot close the new listeners until a partial switch to them is rolled back",
      MODE,
      BESIDE,
      IN_USE,
      ALONE,
    ],
    [
      "R-LSN-02 cannot switch to the new listeners until their partial removal is rolled back",
      MODE,
      BESIDE,
      ALONE,
      IN_USE,
    ],
    [
      "R-LSN-02 cannot close the old listeners until a partial switch back to them is undone",
      MODE,
      IN_USE,
      BESIDE,
      OVER,
    ],
    [
      "R-LSN-02 cannot switch back to the old listeners until their partial removal is rolled back",
      MODE,
      IN_USE,
      OVER,
      BESIDE,
    ],
    [
      "R-TLS-03 cannot abandon a new CA until a partial switch to it is rolled back",
      AUTHORITY,
      certs(2, "trust"),
      certs(2, "sign"),
      certs(1, "done"),
    ],
    [
      "R-TLS-03 cannot sign with a new CA until its partial removal is rolled back",
      AUTHORITY,
      certs(2, "trust"),
      certs(1, "done"),
      certs(2, "sign"),
    ],
    [
      "R-USR-11 cannot abandon new passwords until a partial switch to them is rolled back",
      PASSWORDS,
      words(2, "trust"),
      words(2, "use"),
      words(1, "done"),
    ],
    [
      "R-USR-11 cannot use new passwords until their partial removal is rolled back",
      PASSWORDS,
      words(2, "trust"),
      words(1, "done"),
      words(2, "use"),
    ],
  ];
  for (const [what, rule, from, half, other] of FORKS) {
    it(what, () => {
      new Ups().done(from).done(other);
      const ups = new Ups().done(from).cutShort(half);
      assert.match(ups.refused(other), rule);
      ups.done(from).done(other);
      new Ups().done(from).cutShort(half).done(half);
      new Ups().done(from).cutShort(half).followRemedy(other);
    });
  }

  it("R-LSN-02 is checked against the settings that nodes may still run with, not only the last applied settings", () => {
    const ups = new Ups().done(BESIDE).cutShort(IN_USE);
    const text = ups.refused(ALONE);
    assert.match(text, /^1 problem with the change\n/);
    assert.match(text, /previously scram-tls with plaintext alongside\), compared with an interrupted deployment$/m);
    assert.match(text, /Fix: +to finish the interrupted deployment, set .*security\.mode=scram-tls, /);
    // An interrupted rollback also leaves some nodes with the newer settings.
    ups.cutShort(BESIDE);
    assert.match(ups.refused(ALONE), /compared with an interrupted deployment/);
    ups.done(BESIDE).done(ALONE);
    new Ups().done(BESIDE).cutShort(IN_USE).cutShort(BESIDE).followRemedy(ALONE);
  });

  it("R-TLS-03 R-USR-11 cannot roll back the last step of a CA or password rotation", () => {
    for (const [used, done, rule] of [
      [certs(2, "sign"), certs(2, "done"), AUTHORITY],
      [words(2, "use"), words(2, "done"), PASSWORDS],
    ] as const) {
      const ups = new Ups().done(used).cutShort(done);
      assert.match(ups.refused(used), rule);
      ups.done(done);
    }
  });

  it("R-USR-11 cannot revoke a new password that a client may already use", () => {
    const app = (credential: object, others: SettingsInput["users"] = {}): SettingsInput => ({
      security: { mode: "scram" },
      users: { items: { "an app": { credential }, ...others.items } },
    });
    const next = { generation: 2, keepPrevious: true };
    const more = { items: { other: { credential: next } } };
    const ups = new Ups().done(app({})).cutShort(app(next, more));
    assert.match(
      ups.refused(app({})),
      /^1 problem with the change\n\nerror: .*\n +\[password-replaced-at-once\] users\.items\["an app"\]\.credential\.generation\n +Found: +1\b/,
    );
    assert.deepEqual(ups.followRemedy(app({})), app(next));
    ups.done(app({ generation: 2 }));
  });

  it("names both settings that finish an interrupted move to dedicated controllers", () => {
    const combined: SettingsInput = { controllers: { mode: "combined" }, coordination: { quorum: "dynamic" } };
    const controllers = { mode: "dedicated", joining: true } as const;
    const ups = new Ups().done(combined).cutShort({ ...combined, controllers });
    assert.deepEqual(ups.followRemedy(combined).controllers, controllers);
  });

  it("does not ask for a pool's node selector again, which may have made the interrupted deployment fail", () => {
    const onNodes = (size: string) => ({
      kafka: { pools: { large: { firstId: 10, replicas: 1, nodeSelector: { size } } } },
    });
    const ups = new Ups()
      .done({ ...certs(2, "trust"), ...onNodes("large") })
      .cutShort({ ...certs(2, "sign"), ...onNodes("missing") });
    const wanted = { ...certs(1, "done"), ...onNodes("large") };
    assert.doesNotMatch(ups.refused(wanted), /nodeSelector\.size=/);
    // A warning stops nothing, so it keeps its own remedy.
    assert.doesNotMatch(ups.refused(wanted), /placement-narrowed[^]*to finish the interrupted/);
    assert.match(ups.refused(wanted), /set .*certificates\.authority\.rotation=sign/);
  });

  it("points to the team's file for a setting of a team's user", () => {
    const load = (credential: string) => loadTeamSettings(`users: { app: { credential: ${credential} } }`);
    const begun = flattenAppliedSettings(load("{ generation: 2, keepPrevious: true }"));
    assert.match(
      formatInterruptedRemedy(begun, load("{}")),
      /set teams\/shop\.yaml users\.app\.credential\.generation=2, /,
    );
  });

  it("R-PRG-15 may repeat the same settings, even if they add users", () => {
    const withUsers = (...names: string[]): SettingsInput => ({
      security: { mode: "scram" },
      clients: { namespaces: { shop: {} } },
      users: { items: Object.fromEntries(names.map((name) => [name, {}])) },
    });
    new Ups().done(withUsers()).cutShort(withUsers("first")).done(withUsers("first"));
    new Ups().done(withUsers("first")).cutShort(withUsers("first", "second")).done(withUsers("first", "second"));
  });

  it("R-CRD-33 cannot roll back the final phase of the ZooKeeper migration, but can roll back dual-write", () => {
    const at = (phase: MigrationPhase, mode: "zookeeper" | "kraft" = "zookeeper"): SettingsInput => ({
      kafka: { version: "3.9.2" },
      coordination: { mode, phase },
    });
    const ups = new Ups().done(at("brokers-kraft")).cutShort(at("kraft"));
    assert.match(
      ups.refused(at("dual-write")),
      /^1 problem with the change\n\nerror: .*\n +\[coordination-jump\] coordination\.phase\n +Found: .* compared with an interrupted deployment/,
    );
    ups.cutShort(at("kraft")).done(at("kraft")).done(at("kraft", "kraft"));
    new Ups().done(at("brokers-kraft")).cutShort(at("kraft")).followRemedy(at("dual-write"));
    new Ups().done(at("controllers")).cutShort(at("dual-write")).done(at("controllers"));
  });

  it("gets only one error for a setting that is unrelated to the interrupted step", () => {
    const ups = new Ups().done({ ...BESIDE, kafka: { storage: { data: "20Gi" } } });
    ups.cutShort({ ...IN_USE, kafka: { storage: { data: "20Gi" } } });
    const text = ups.refused({ ...IN_USE, kafka: { storage: { data: "10Gi" } } });
    assert.equal(text.split("[volume-shrunk]").length, 2);
  });

  it("is not restricted if the interrupted deployment was the stack's first", () => {
    new Ups().cutShort(ALONE).cutShort(OVER).done(ALONE);
  });
});

describe("the rollout record", () => {
  const pods = ["kafka × 3: 1a2b"];
  const shape = (place: number): AppliedSettingsByPath => ({ "security.mode": String(place), "kafka.replicas": "3" });
  const up = fc.record({ place: fc.nat(3), ends: fc.boolean() });

  it("includes every security mode that a node may be running with, after any sequence of deployments", async () => {
    await fc.assert(
      fc.property(fc.array(up, { maxLength: 12 }), (ups) => {
        let last: PreviousUpdate = {};
        let places = new Set<number>();
        for (const { place, ends } of ups) {
          const applied = shape(place);
          const record = nextRolloutRecord(last, applied, pods);
          places = ends ? new Set([place]) : new Set([...places, place]);
          last = ends ? { applied, record, stepsFinished: record.number } : { ...last, record };
          if (last.applied === undefined) continue;
          const known = [last.applied, ...unfinishedNodeSettings(last)].map((one) => Number(one["security.mode"]));
          for (const one of places) assert.ok(known.includes(one), String(one));
          if (ends) assert.equal(known.length, 1, "what was brought to its end alone");
        }
      }),
    );
  });

  it("stays the same if a deployment changes nothing", async () => {
    await fc.assert(
      fc.property(fc.array(up, { maxLength: 12 }), fc.nat(3), (ups, place) => {
        let last: PreviousUpdate = {};
        for (const { place: to, ends } of [...ups, { place, ends: true }]) {
          const record = nextRolloutRecord(last, shape(to), pods);
          last = ends ? { applied: shape(to), record, stepsFinished: record.number } : { ...last, record };
        }
        assert.deepEqual(nextRolloutRecord(last, shape(place), pods), last.record);
      }),
    );
  });

  it("counts each deployment that follows an interrupted deployment, so that the rollout Jobs run again", () => {
    const up = (last: PreviousUpdate, made: string, ends: boolean): PreviousUpdate => {
      const record = nextRolloutRecord(last, shape(1), [made]);
      return ends ? { applied: shape(1), record, stepsFinished: record.number } : { ...last, record };
    };
    const three = up({}, "kafka × 3", true);
    const fewer = up(three, "kafka × 2", false);
    const counts = [three, fewer, up(fewer, "kafka × 2", true), up(fewer, "kafka × 3", true)];
    assert.deepEqual(
      counts.map(({ record }) => record?.resumed),
      [0, 0, 1, 1],
    );
    const whole = up(fewer, "kafka × 2", true);
    assert.equal(up(whole, "kafka × 2", true).record, whole.record, "nothing is left to do");
    assert.equal(up(whole, "kafka × 3", true).record?.resumed, 1);
  });

  it("keeps the previous number of brokers after a scale-down, until the next change", () => {
    const up = (last: PreviousUpdate, brokers: number, ends = true): PreviousUpdate => {
      const applied = { "kafka.replicas": String(brokers) };
      const record = nextRolloutRecord(last, applied, [`kafka × ${brokers}`]);
      return ends ? { applied, record, stepsFinished: record.number } : { ...last, record };
    };
    const three = up({}, 3);
    const begun = up(up(three, 5), 3, false);
    const fewer = up(begun, 3);
    const ups = [three, begun, fewer, up(fewer, 3), up(fewer, 4)];
    assert.deepEqual(
      ups.map(({ record }) => record?.formerBrokers),
      [undefined, 5, 5, 5, undefined],
    );
  });

  it("notes that the quorum grows from a single voter, until the next change", () => {
    const up = (last: PreviousUpdate, voters: number, heap: string): PreviousUpdate => {
      const applied = {
        "kafka.replicas": "3",
        "controllers.mode": '"dedicated"',
        "controllers.replicas": String(voters),
      };
      const record = nextRolloutRecord(last, applied, [`controllers × ${voters}, ${heap}`]);
      return { applied, record, stepsFinished: record.number };
    };
    const one = up({}, 1, "1g");
    const three = up(one, 3, "1g");
    const ups = [one, three, up(three, 3, "1g"), up(three, 3, "2g"), up(three, 5, "1g"), up(three, 1, "1g")];
    assert.deepEqual(
      ups.map(({ record }) => record?.growsFromOne),
      [undefined, true, true, undefined, undefined, undefined],
    );
  });

  it("notes that the quorum grows from a single voter if a dedicated controller joins a combined node", () => {
    const one = { "kafka.replicas": "1", "controllers.mode": '"combined"' };
    const joining = {
      ...one,
      "controllers.mode": '"dedicated"',
      "controllers.replicas": "1",
      "controllers.joining": "true",
    };
    const last = { applied: one, stepsFinished: 1 };
    assert.equal(nextRolloutRecord(last, joining, ["kafka", "controllers"]).growsFromOne, true);
    const alone = nextRolloutRecord({ ...last, applied: joining }, { ...joining, "controllers.joining": "false" }, [
      "controllers",
    ]);
    assert.equal(alone.growsFromOne, undefined);
  });

  it("stores only the settings that all nodes share, starting from the applied settings if the stack has no record", () => {
    const before = { applied: shape(1) };
    const first = { format: 2, number: 1, pods, resumed: 0 };
    const mode = (value: string) => ({ "security.mode": value });
    assert.deepEqual(nextRolloutRecord({}, shape(0), pods), { ...first, isNew: true, begun: [mode("0")] });
    assert.deepEqual(nextRolloutRecord(before, shape(1), pods), { ...first, begun: [mode("1")] });
    assert.deepEqual(nextRolloutRecord(before, shape(2), pods).begun, [mode("1"), mode("2")]);
    assert.deepEqual(unfinishedNodeSettings(before), []);
  });

  it("stores the security and listener settings of a real stack, but not its brokers, topics or users", () => {
    const [shared = {}] = nextRolloutRecord({}, flattenAppliedSettings(uncheckedSettings(IN_USE)), pods).begun;
    const paths = Object.keys(shared);
    for (const path of ["security.mode", "security.alongside.mode", "listeners.client.port"]) {
      assert.ok(paths.includes(path), path);
    }
    assert.ok(!paths.some((path) => /^(kafka|topics|users|names)/.test(path)), paths.join(" "));
  });

  it("is read from the line-based format of the first two releases", () => {
    const former = { number: 4, begun: [["security.mode = 1"], ["security.mode = 2"]], pods, resumed: 1 };
    const record = parseRolloutRecord(former);
    assert.deepEqual(unfinishedNodeSettings({ applied: shape(1), stepsFinished: 3, record }), [shape(1), shape(2)]);
    const last = { applied: shape(1), stepsFinished: 4, record };
    assert.deepEqual(nextRolloutRecord(last, shape(1), pods), record, "an update of the program alone rolls nothing");
  });
});
