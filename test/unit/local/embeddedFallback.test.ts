/** Tests the messages when the local cluster falls back to the embedded cluster, which is replaced by a stand-in. */
import assert from "node:assert/strict";
import { registerHooks } from "node:module";
import { pathToFileURL } from "node:url";
import type * as local from "../../../local/index.ts";
import { FakeLaptop } from "../../support/fakes/laptop.ts";
import { projectPath } from "../../support/paths.ts";

const NOTE = "Using the embedded cluster, because none of kind, k3d and minikube is ready to use.";
const STARTING = "embedded: no time";
const STOPPED = 'echo "Cannot connect to the Docker daemon." >&2; exit 1';

/** The exports to replace, so that every machine supports the embedded cluster, and its startup has no steps. */
const STAND_INS: Readonly<Record<string, string>> = {
  "./host.ts": "export const unsupportedHostMessage = () => undefined;",
  "./cache.ts": "export const withCacheLock = (_cache, _progress, work) => work();",
  "./embeddedPackage.ts": `export const loadEmbeddedModule = async () =>
    ({ describeStartDuration: () => "no time", clusterStartupSteps: () => [] });`,
};

/** The query makes Node.js load a separate copy of the module, so other tests never get the stand-ins. */
async function importWithStandIns(): Promise<typeof local> {
  const url = `${pathToFileURL(projectPath("local/index.ts")).href}?stand-ins`;
  const hooks = registerHooks({
    resolve: (specifier, context, next) => {
      const standIn = context.parentURL === url ? STAND_INS[specifier] : undefined;
      if (standIn === undefined) return next(specifier, context);
      const source = `export * from ${JSON.stringify(new URL(specifier, url).href)}; ${standIn}`;
      return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
    },
  });
  try {
    return (await import(url)) as typeof local;
  } finally {
    hooks.deregister();
  }
}

describe("the fallback to the embedded cluster", () => {
  let laptop: FakeLaptop;

  beforeEach(async () => {
    laptop = new FakeLaptop();
    await laptop.open();
  });
  afterEach(() => {
    laptop.close();
  });

  async function progressOfStart(): Promise<string[]> {
    const { ensureLocalCluster } = await importWithStandIns();
    const lines: string[] = [];
    const { origin } = await ensureLocalCluster((line) => void lines.push(line));
    assert.equal(origin, "embedded");
    return lines;
  }

  it("prints one line instead of the error of a stopped Docker", async () => {
    laptop.install("docker", STOPPED);
    laptop.installClusterTool("kind");
    assert.deepEqual(await progressOfStart(), [NOTE, STARTING]);
  });

  it("prints the same line if Docker runs, but no cluster tool is installed", async () => {
    laptop.installDocker();
    assert.deepEqual(await progressOfStart(), [NOTE, STARTING]);
  });

  it("prints no reason on a machine without a container engine or a cluster tool", async () => {
    assert.deepEqual(await progressOfStart(), [STARTING]);
  });

  it("prints the error of a tool that was ready but failed", async () => {
    laptop.installDocker();
    laptop.install("kind", 'case "$1" in create) echo "no space left" >&2; exit 1 ;; esac');
    const lines = await progressOfStart();
    assert.match(lines.at(-2) ?? "", /^kind could not create a cluster: .*no space left/);
    assert.ok(!lines.includes(NOTE));
  });
});
