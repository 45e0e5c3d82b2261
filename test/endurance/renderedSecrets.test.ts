/** Starts the rendered manifests of a stack with SCRAM and TLS, with the Secrets that the script in docs/gitops.md creates. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { writeManifests } from "../../cli/render/folder.ts";
import { renderStackManifests } from "../../cli/render/objects.ts";
import { cacheFolder } from "../../local/cache.ts";
import { ensureKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";
import { findSectionBlocks } from "../support/pages/codeBlocks.ts";
import { projectPath } from "../support/paths.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const NAME = "rendered-secrets";
const NAMESPACE = `test-${NAME}`;
const TOPIC = "orders";
const SETTINGS = deepMergeSettings(SMALL_STACK_SETTINGS, {
  preset: "none",
  namespace: { name: NAMESPACE },
  security: { mode: "scram-tls" },
  kafka: { replicas: 1 },
  topics: { items: { [TOPIC]: { partitions: 2 } } },
  users: { items: { app: { roles: loadRoles(TOPIC) } } },
});
const PAGE = readFileSync(projectPath("docs", "gitops.md"), "utf8");
const SCRIPT = findSectionBlocks(PAGE, "Provide the Secrets", "sh")
  .join("")
  .replace(/^namespace=kafka$/m, `namespace=${NAMESPACE}`);

describe("rendered manifests with the Secrets from the script in the manual", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let folder: string;
  let env: NodeJS.ProcessEnv;
  const run = async (script: string) => (await promisify(execFile)("bash", ["-c", script], { env })).stdout;
  const readPassword = () =>
    run(`kubectl -n ${NAMESPACE} get secret kafka-user-passwords -o jsonpath='{.data.app}' | base64 -d`);

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "rendered-"));
    platform = await PlatformUnderTest.open(NAME, {});
    const kubectl = await ensureKubectl(cacheFolder(), () => undefined);
    env = {
      ...process.env,
      PATH: [dirname(kubectl), process.env["PATH"]].join(delimiter),
      KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig,
    };
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await platform.close();
  });

  it("complete all Jobs, and let a user write and read with its generated password", async () => {
    const rendered = await renderStackManifests(loadTestSettings(SETTINGS).settings, "MkU3OEVBNTcwNTJENDM2Qk");
    writeManifests(folder, rendered, "The stack under test.");
    await run(`kubectl apply --server-side -k ${folder}`);
    await run(SCRIPT);
    await run(`kubectl -n ${NAMESPACE} wait --for=condition=complete --timeout=300s job --all`);

    const sasl = { mechanism: "SCRAM-SHA-512", username: "app", password: await readPassword() } as const;
    const client = { ...(await platform.login("kafka-verify", NAMESPACE)), sasl };
    const load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: 100 });
    await load.more(100);
    assertIntactDelivery(await load.stop(), 100);
  });

  it("keep their passwords if the script runs again", async () => {
    const before = await readPassword();
    await assert.rejects(run(SCRIPT), /already exists/);
    assert.equal(await readPassword(), before);
  });
});
