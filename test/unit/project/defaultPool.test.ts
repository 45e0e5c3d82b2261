/**
 * `kafka.replicas`, `kafka.storage`, `kafka.heap` and `kafka.resources` describe only the default pool. Code that takes
 * them for the whole cluster overlooks the brokers of other pools, so it must use kafka/brokers/ instead.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../../support/paths.ts";

const KEY = String.raw`(?:replicas|storage|heap|resources)\b`;
const READS = [
  new RegExp(String.raw`\bkafka\d*\??\.${KEY}`),
  new RegExp(String.raw`\{[^{}]*\b${KEY}[^{}]*\} = (?:\w+\.)*kafka\d*;`),
  new RegExp(String.raw`\bkafka: \{[^{}]*\b${KEY}[^{}]*\}[^{}()]*\}(?: =|(?:, [^()]*)?\) (?:=>|\{))`),
];

/** Messages mention these settings too, so comments, types and the text of strings are removed first. */
function readsDefaultPool(source: string): boolean {
  const options = { loader: "ts", supported: { "template-literal": false }, legalComments: "none" } as const;
  const code = transformSync(source, options).code.replaceAll(
    /^\s*\/[/*].*$|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/gm,
    "",
  );
  return READS.some((pattern) => pattern.test(code));
}

/** The files that mean the default pool, each with its reason. */
const ALLOWED: Readonly<Record<string, string>> = {
  "components/brokers/config/propertyGroups.ts": "thread counts are cluster-wide, and follow kafka.resources",
  "components/brokers/roles.ts": "builds the default pool",
  "components/brokers/poolOverrides.ts": "passes on the values that pools inherit",
  "components/brokers/settings.ts": "checks that some pool has brokers",
  "components/brokers/votingPods.ts": "brokers vote only in stacks without pools",
  "components/monitoring/objects.ts": "checks whether a released program passed any storage",
  "components/allNodeSets.ts": "builds the default pool",
  "cli/import/stackFile.ts": "writes the default pool's settings",
  "deploy/steps/volumes.ts": "refuses stacks with pools",
  "kafka/quorum.ts": "brokers vote only in stacks without pools",
  "stacks/clusterCheck/rules/storage.ts": "other components inherit kafka.storage.class",
  "stacks/settings/resolve.ts": "derives kafka.heap",
  "stacks/settings/rules/memory.ts": "receives each pool's heap in this form",
  "stacks/state/automaticSettings.ts": "other components inherit kafka.storage.class",
};

describe("the settings of the default pool", () => {
  it("are recognized in each way of reading them, but not in a message", () => {
    const reads = [
      "use(stack.kafka.replicas);",
      "use(`${kafka.heap} of heap`);",
      "const { version, storage } = settings.kafka;",
      "export const check = ({ kafka: { replicas }, names }) => use(replicas, names);",
    ];
    for (const source of reads) assert.ok(readsDefaultPool(source), source);
    assert.ok(!readsDefaultPool("use(`set kafka.replicas=${count}`, { kafka: { replicas: 1 } }); // kafka.heap"));
  });

  it("are read only where that pool is meant", () => {
    const files = globSync(["*.ts", "{agent,cli,components,deploy,kafka,provider,stacks}/**/*.ts"], {
      cwd: PROJECT_ROOT,
    });
    const readers = files.filter((file) => {
      const source = readFileSync(projectPath(file), "utf8");
      return !file.startsWith("kafka/brokers/") && /\bkafka[.:;?]/.test(source) && readsDefaultPool(source);
    });
    assert.deepEqual(readers.sort(), Object.keys(ALLOWED).sort());
  });
});
