/** The released forms that work only on this machine's files and on the local cluster. */
import type { ReleasedFormRow } from "./row.ts";

const PROBLEM_FIELDS = ["severity", "path", "rule", "found", "expected", "remedy"];
const CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";

const projectFiles = (stack: string): string[] =>
  [`Pulumi.${stack}.yaml`, "index.mjs", "package.json"].map((file) => `wrote ${file}`);

const CREATE_ROWS: readonly ReleasedFormRow[] = [
  { line: "init", effects: projectFiles("dev"), file: ["Pulumi.dev.yaml", /preset: none/] },
  {
    line: "init --stack prod --preset voicecore",
    effects: projectFiles("prod"),
    file: ["Pulumi.prod.yaml", /preset: voicecore\n.*environment: prod/],
  },
  { line: "init --preset absent", exitCode: 1 },
  { line: "import --strimzi strimzi.yaml", effects: ["wrote Pulumi.imported.yaml"] },
  {
    line: "import --strimzi two-clusters.yaml --cluster large --stack shop --force",
    file: ["Pulumi.shop.yaml", /replicas: 5/],
  },
  { line: "import --strimzi strimzi.yaml --stack shop", exitCode: 1, file: ["Pulumi.shop.yaml", /kafka-shop/] },
  // The missing file ends the command before it connects. test/endurance/releasedCommands.test.ts reads a real broker.
  { line: "import --brokers 127.0.0.1:1 --client-config absent.properties", exitCode: 1, stderr: /absent\.properties/ },
  { line: "import", exitCode: 1 },
];

const CONFIG_ROWS: readonly ReleasedFormRow[] = [
  { line: "config check shop", stdout: /^total /m },
  { line: "config check Pulumi.shop.yaml --built-only", stdout: /^total /m },
  { line: "config check shop --stack absent", stdout: /^total /m },
  {
    line: "config check --stack shop --set kafka.replicas=0 --json",
    exitCode: 1,
    json: [{ severity: "error", path: "kafka.replicas", rule: "invalid-value", found: "0" }],
    fields: PROBLEM_FIELDS,
  },
  { line: "config check --preset none --env prod --set kafka.replicas=1", exitCode: 1, stdout: /\[prod-/ },
  { line: "config check absent --json", exitCode: 1, json: [{ rule: "stack-file-unreadable" }] },
  { line: "config check", exitCode: 1 },
  { line: "config explain shop namespace.name --json", json: [{ path: "namespace.name", value: "kafka-shop" }] },
  {
    line: "config explain --stack shop kafka.heap --set kafka.heap=300m --built-only --json",
    json: [{ path: "kafka.heap", value: "300m" }],
  },
  { line: "config explain environment --preset voicecore --env staging --json", json: [{ value: "staging" }] },
  { line: "config explain absent", exitCode: 1 },
];

const RENDER_ROWS: readonly ReleasedFormRow[] = [
  {
    line: `render --stack shop --out out --cluster-id ${CLUSTER_ID} --built-only`,
    effects: ["wrote out"],
    file: ["out/statefulset-kafka-shop-kafka.yaml", new RegExp(CLUSTER_ID)],
  },
  {
    line: "render --preset none --env dev --set kafka.replicas=5 --out out",
    effects: ["wrote out"],
    file: ["out/statefulset-kafka-kafka.yaml", /^ {2}replicas: 5$/m],
  },
  { line: "render --stack shop --out out --set kafka.replicas=0", exitCode: 1 },
  { line: "render --stack shop", exitCode: 1 },
];

const REQUEST_ROWS: readonly ReleasedFormRow[] = [
  { line: "request check team.yaml --json", stdout: /^\[\]\n$/ },
  {
    line: "request check team.yaml --rules rules.yaml --json",
    exitCode: 1,
    json: [{ rule: "team-over-limit", severity: "error" }],
    fields: PROBLEM_FIELDS,
  },
  { line: "request check absent.yaml", exitCode: 1 },
  { line: "request rules shop --stack shop", json: { team: "shop" }, fields: ["teams", "defaults"] },
  { line: "request rules shop", exitCode: 1 },
];

/** `local up` starts the embedded cluster, so it runs only in test/endurance/releasedCommands.test.ts. */
const LOCAL_ROWS: readonly ReleasedFormRow[] = [
  { line: "local status", stdout: /^kubeconfig: .*kind.kubeconfig$/m },
  { line: "local env", stdout: /^export KUBECONFIG='.*kind.kubeconfig'$/m },
  { line: "local logs kubelet --lines 2", stdout: /^kubelet: .*kubelet\.log$/m },
  { line: "local logs absent -n 2", exitCode: 1, stderr: /kubelet/ },
  { line: "local down", effects: ["kind delete cluster"] },
];

export const MACHINE_ROWS: readonly ReleasedFormRow[] = [
  ...CREATE_ROWS,
  ...CONFIG_ROWS,
  ...RENDER_ROWS,
  ...REQUEST_ROWS,
  ...LOCAL_ROWS,
  { line: "deploy/command.mjs --version", stdout: /^\d+\.\d+\.\d+\S*\n$/ },
];
