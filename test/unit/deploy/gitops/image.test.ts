/** Tests what the image's wrappers for `pulumi` and `npm` decide. test/endurance/operatorCalls.test.ts runs them in a pod. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { findStackArgument, recoverKilledPod } from "../../../../deploy/gitops/image/killedPod.ts";
import { describePackageMismatch } from "../../../../deploy/gitops/image/packageMismatch.ts";

describe("the image for the operator", () => {
  let folder: string;
  const write = (path: string, content: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { mode: 0o755 });
  };
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-image-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  /** Returns the commands that have changed a bucket whose stack these hosts have locked. */
  async function recover(hosts: readonly string[], processes: Readonly<Record<number, string>> = {}, state = "{}") {
    const holders = hosts.map(
      (host) => `\\n  s3://a: created by node@${host} (pid ${process.pid}) at 2027-01-01T10:00:00Z`,
    );
    const locked = `printf 'error: the stack is currently locked by ${hosts.length} lock(s).${holders.join("")}' >&2`;
    write("Pulumi.yaml", "name: project\n");
    write("calls", "");
    write(
      "bin/pulumi",
      `#!/bin/sh\ncase "$*" in\nversion) echo v3.230.0 ;;\n"stack export"*) echo '{"deployment":${state}}' ;;
      refresh*) [ ${hosts.length} = 0 ] || [ -s "${folder}/calls" ] || ${locked}; exit 1 ;;
      cancel*) echo cancel >> "${folder}/calls" ;;\n"stack import"*) echo import >> "${folder}/calls" ;;\nesac\n`,
    );
    for (const [pid, stat] of Object.entries({ ...processes, [process.ppid]: "(pulumi) S" }))
      write(`proc/${pid}/stat`, `${pid} ${stat} 1`);
    const env = { PULUMI_BACKEND_URL: "s3://a", PATH: [join(folder, "bin"), "/bin"].join(delimiter) };
    const client = {
      find: () => Promise.resolve({ uid: "here", fieldManager: "pulumi-kubernetes" }),
      expireJob: () => Promise.resolve(),
    };
    await recoverKilledPod("prod", {
      workDir: folder,
      env,
      procFolder: join(folder, "proc"),
      report: () => undefined,
      connect: () => Promise.resolve(client),
    });
    return readFileSync(join(folder, "calls"), "utf8").split("\n").filter(Boolean);
  }
  const PENDING = '{"pending_operations":[{"type":"updating","resource":{"urn":"a"}}]}';

  it("releases its own lock, even if the state is unchanged and the lock's process id is in use again", async () => {
    assert.deepEqual(await recover([hostname()], { 9999998: "(pulumi) Z", 9999999: "(agent) S" }), ["cancel"]);
  });

  it("clears pending operations after it has released the lock", async () => {
    assert.deepEqual(await recover([hostname()], {}, PENDING), ["cancel", "import"]);
  });

  it("clears pending operations if an earlier attempt has only released the lock", async () => {
    assert.deepEqual(await recover([], {}, PENDING), ["import"]);
  });

  it("changes nothing if another host has a lock too", async () => {
    assert.deepEqual(await recover([hostname(), `${hostname()}1`], {}, PENDING), []);
  });

  it("changes nothing if the stack runs in another cluster, whose pod has the same host name", async () => {
    const inputs = { apiVersion: "v1", kind: "Service", metadata: { name: "kafka" } };
    const stateWith = (uid: string): string =>
      JSON.stringify({
        resources: [{ urn: "a", type: "kubernetes:core/v1:Service", inputs, outputs: { metadata: { uid } } }],
      });
    assert.deepEqual(await recover([hostname()], {}, stateWith("elsewhere")), []);
    assert.deepEqual(await recover([hostname()], {}, stateWith("here")), ["cancel"]);
  });

  it("changes nothing while another pulumi runs in the pod", async () => {
    assert.deepEqual(await recover([hostname()], { 9999999: "(pulumi) S" }, PENDING), []);
  });

  it("finds the stack among the arguments", () => {
    const found = ["up --stack a --yes", "up -s a", "up --stack=a", "up"].map((line) =>
      findStackArgument(line.split(" ")),
    );
    assert.deepEqual(found, ["a", "a", "a", undefined]);
  });

  it("refuses a commit that asks for another release or another package", () => {
    const project = (name: string, dependencies: object, integrity = "sha512-a", sdk = "3.230.0"): string => {
      const packages = {
        "node_modules/kafka-platform": { version: "1.0.0", integrity },
        "node_modules/@pulumi/pulumi": { version: sdk },
      };
      write(`${name}/package.json`, JSON.stringify({ name, dependencies }));
      write(`${name}/package-lock.json`, JSON.stringify({ packages }));
      return join(folder, name);
    };
    const release = { "kafka-platform": "file:1.tgz" };
    const image = project("image", release);
    const check = (dependencies: object, integrity?: string, sdk?: string): string =>
      describePackageMismatch(project("commit", dependencies, integrity, sdk), image) ?? "";
    assert.equal(check(release), "");
    assert.match(check({ "kafka-platform": "file:2.tgz" }), /found file:2\.tgz, expected file:1\.tgz/);
    assert.match(check({}), /kafka-platform in package\.json: found nothing/);
    assert.match(check({ ...release, zod: "4" }), /zod in package\.json: found 4, expected nothing/);
    assert.match(check(release, "sha512-b"), /package-lock\.json: found 1\.0\.0 \(sha512-b\)/);
    assert.match(check(release, undefined, "3.280.0"), /@pulumi\/pulumi in package-lock\.json: found 3\.280\.0/);
  });
});
