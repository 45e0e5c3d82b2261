/** The released forms that run the Pulumi engine. */
import { BACKUP_ID } from "./clusters.ts";
import { OUTPUTS } from "./engine.ts";
import { BUCKET_CHECK, onEachState, type ReleasedFormRow } from "./row.ts";

const engine = (...operations: string[]): string[] =>
  operations.map((operation) => `current, login state: ${operation}`);

const PREVIEW = engine("preview shop");
const deployment = (flags = ""): string[] => [...engine(`preview shop${flags}`, `up shop${flags}`), BUCKET_CHECK];
const DEPLOYMENT = deployment();
const DESTRUCTION = engine("previewDestroy shop", "destroy shop");

const RESULT_FIELDS =
  "changes steps warnings restartPlan topicPlan userPlan settingsPlan volumePlan isUpToDate seconds".split(" ");
const resultOf = (operation: string) => ({
  stack: "shop",
  operation,
  changes: { update: 1 },
  steps: [{ op: "update", type: "kubernetes:apps/v1:StatefulSet", name: "kafka", diff: [], replaceKeys: [] }],
});

const PREVIEW_ROWS: readonly ReleasedFormRow[] = [
  ...onEachState({ line: "deploy preview shop", effects: PREVIEW }),
  {
    line: "deploy preview --json shop",
    effects: PREVIEW,
    json: resultOf("preview"),
    fields: [...RESULT_FIELDS, "fingerprint"],
  },
  {
    line: "deploy preview shop --set kafka.heap=300m --refresh --parallel 2",
    effects: engine("preview shop refresh=true parallel=2 heap=300m"),
  },
  // The released workflows read the fingerprint from the third line.
  { line: "deploy preview shop --markdown", effects: PREVIEW, stdout: /^.*\n.*\nFingerprint: `[\w.-]+`\n/ },
  { line: "deploy preview shop --markdown --json", exitCode: 2 },
  { line: "deploy preview shop --set kafka.replicas=0", exitCode: 3 },
  {
    line: "deploy preview shop --expect-no-changes",
    exitCode: 4,
    effects: engine("preview shop expectNoChanges=true"),
  },
  { line: "deploy preview absent", exitCode: 7 },
  // A successful run installs a release, so it is in test/endurance/nextRelease.test.ts.
  { line: "deploy preview absent --release v0.2.0", exitCode: 7 },
  { line: "deploy preview shop", given: { failure: "noStack" }, exitCode: 7 },
  { line: "deploy preview shop", given: { failure: "missing" }, exitCode: 9 },
  { line: "deploy preview shop --kubeconfig other.yaml", effects: ["other, start state: preview shop"] },
  {
    line: "deploy preview shop --kubeconfig other.yaml",
    given: { env: { PULUMI_BACKEND_URL: "s3://team" } },
    effects: ["other, s3://team state: preview shop"],
  },
  { line: "deploy preview shop --local --kubeconfig other.yaml", exitCode: 2 },
  { line: "deploy preview shop --local --context second", exitCode: 1 },
  { line: "deploy preview", exitCode: 2 },
  {
    // This is `npm run deploy --stack=shop`, with the script `kafka-platform deploy preview $npm_config_stack`.
    line: "deploy preview shop",
    given: { env: { npm_lifecycle_event: "deploy", npm_config_stack: "shop" } },
    effects: PREVIEW,
  },
];

const UP_ROWS: readonly ReleasedFormRow[] = [
  ...onEachState({ line: "deploy up shop --yes", effects: DEPLOYMENT, stdout: /^ {2}"bootstrap": "kafka:9092"/m }),
  {
    line: "deploy up shop --yes --json --refresh --parallel 2",
    effects: deployment(" refresh=true parallel=2"),
    json: { ...resultOf("up"), outputs: OUTPUTS },
    fields: [...RESULT_FIELDS, "waiting"],
  },
  { line: "deploy up shop", exitCode: 2, effects: PREVIEW },
  { line: "deploy up shop", given: { answer: "y" }, effects: DEPLOYMENT },
  { line: "deploy up shop", given: { answer: "n" }, exitCode: 2, effects: PREVIEW },
  { line: "deploy up shop", given: { step: "same" }, effects: DEPLOYMENT },
  { line: "deploy up shop --expect-no-changes", exitCode: 4, effects: engine("preview shop expectNoChanges=true") },
  {
    line: "deploy up shop --yes",
    given: { failure: "resource" },
    exitCode: 5,
    effects: engine("preview shop", "up shop"),
  },
  { line: "deploy up shop --yes", given: { failure: "locked" }, exitCode: 6, effects: PREVIEW },
  { line: "deploy up shop --yes", given: { step: "replace" }, exitCode: 8, effects: PREVIEW },
  { line: "deploy up shop --yes --confirm-replace", given: { step: "replace" }, effects: DEPLOYMENT },
  { line: "deploy up shop --approved 1.a.b.c.d.e", exitCode: 11, effects: PREVIEW },
];

const NEXT_ROWS: readonly ReleasedFormRow[] = [
  { line: "deploy next shop --json", json: [{ name: "security", now: "plaintext", isUnderWay: false }] },
  ...onEachState({
    line: "deploy next shop security --to scram --yes --confirm-replace --parallel 2 --json",
    given: { step: "replace" },
    effects: deployment(" parallel=2"),
    json: { stack: "shop", operation: "up" },
    file: ["Pulumi.shop.yaml", /alongside:[^]*mode: scram\b(?!-)/],
  }),
  { line: "deploy next shop security --yes", effects: DEPLOYMENT, file: ["Pulumi.shop.yaml", /mode: scram-tls/] },
  {
    line: "deploy next shop security",
    exitCode: 2,
    effects: PREVIEW,
    file: ["Pulumi.shop.yaml", /^(?![^]*alongside)/],
  },
  { line: "deploy next shop security --back --yes", exitCode: 1 },
  { line: "deploy next shop volumes --yes", exitCode: 3 },
];

const STATE_ROWS: readonly ReleasedFormRow[] = [
  ...onEachState({
    line: "deploy refresh shop --parallel 2 --json",
    effects: engine("refresh shop parallel=2"),
    json: resultOf("refresh"),
    fields: RESULT_FIELDS,
  }),
  {
    line: "deploy refresh shop --expect-no-changes",
    exitCode: 4,
    effects: engine("refresh shop expectNoChanges=true"),
  },
  ...onEachState({ line: "deploy destroy shop --yes", effects: DESTRUCTION }),
  {
    line: "deploy destroy shop --yes --parallel 2 --json",
    effects: engine("previewDestroy shop parallel=2", "destroy shop parallel=2"),
    json: resultOf("destroy"),
    fields: RESULT_FIELDS,
  },
  { line: "deploy destroy shop", exitCode: 2, effects: engine("previewDestroy shop") },
  ...onEachState({
    line: "deploy cancel shop --yes --json",
    effects: ["login state: cancel shop"],
    json: { stack: "shop", cancelled: true },
  }),
  { line: "deploy cancel shop", exitCode: 2 },
  // The outputs are JSON even without --json.
  { line: "deploy outputs shop", json: { ...OUTPUTS, state: "login" } },
  { line: "deploy outputs shop --json --local", json: { state: "local" }, fields: ["appliedShape"] },
  { line: "deploy outputs shop --kubeconfig other.yaml --context second", json: { state: "start" } },
];

const roundTrip = (cluster: string, topic: string, records: number): string =>
  `${cluster}/kafka-shop: verify --round-trip ${topic} --records ${records}`;
const started = (cluster: string, state: string, stack: string): string[] =>
  ["preview", "up"].map((operation) => `${cluster}, ${state} state: ${operation} ${stack}`);
const STARTED_LOCALLY = [...started("local", "local", "shop"), roundTrip("local", "_kafka-platform-verify", 10)];

const START_ROWS: readonly ReleasedFormRow[] = [
  { line: "start --stack shop", effects: STARTED_LOCALLY },
  {
    line: "start --stack shop --kubeconfig other.yaml --context second --topic orders --records 3",
    effects: [...started("second", "start", "shop"), roundTrip("second", "orders", 3)],
  },
  {
    line: "start --stack shop --context second",
    effects: STARTED_LOCALLY,
  },
  { line: "start", given: { step: "replace" }, exitCode: 1, effects: ["local, local state: preview dev"] },
  { line: "start --records 0", exitCode: 1 },
];

const RECOVER_ROWS: readonly ReleasedFormRow[] = [
  { line: "backup recover shop" },
  ...onEachState({
    line: `backup recover shop --yes --backup ${BACKUP_ID}`,
    effects: [...deployment(" refresh=true"), `current/kafka-shop: restore ${BACKUP_ID} --yes`],
  }),
  { line: "backup recover shop --backup latest", exitCode: 1 },
  { line: "backup recover absent", exitCode: 1 },
];

export const ENGINE_ROWS: readonly ReleasedFormRow[] = [
  ...PREVIEW_ROWS,
  ...UP_ROWS,
  ...NEXT_ROWS,
  ...STATE_ROWS,
  ...START_ROWS,
  ...RECOVER_ROWS,
];
