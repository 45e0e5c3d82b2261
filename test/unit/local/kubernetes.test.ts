/** How the local cluster gets the programs of Kubernetes. Scripts stand in for the conda tools and for Go. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { goBinariesFolder } from "../../../local/build/go.ts";
import { ensureKubernetes, kubernetesFolder } from "../../../local/build/kubernetes.ts";
import { ensureKubectl } from "../../../local/embedded.ts";
import { findExecutable } from "../../../local/host.ts";
import { itOnLinux } from "../../support/linuxOnly.ts";

const PREBUILT = {
  version: "1.2.3",
  build: "h0_0",
  digests: { kubelet: createHash("sha256").update("genuine\n").digest("hex") },
};
/** No Go is on PATH, so this error shows that the build from source was attempted. */
const FROM_SOURCE = /kubernetes [\d.]+ is built from source\. There is no `go` on PATH/;

describe("the Kubernetes binaries", () => {
  const path = process.env["PATH"];
  let root: string;
  let cache: string;
  let lines: string[];
  const ensure = () => ensureKubernetes(cache, "kubernetes", (line) => lines.push(line), { prebuilt: PREBUILT });
  const installTool = (name: string, script: string) => {
    writeFileSync(join(root, name), `#!/bin/sh\nPATH=/usr/bin:/bin\n${script}\n`, { mode: 0o755 });
  };
  const installConda = (name: string, kubelet: string) => {
    installTool(
      name,
      `echo "$*" >> "${root}/calls"; while [ "$1" != --prefix ]; do shift; done
       mkdir -p "$2/bin"; echo ${kubelet} > "$2/bin/kubelet"; echo other > "$2/bin/unlisted"`,
    );
  };

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "local-kubernetes-"));
    [cache, lines] = [join(root, "cache"), []];
    process.env["PATH"] = root;
    mock.property(process, "platform", "linux");
    mock.property(process, "arch", "x64");
  });
  afterEach(() => {
    mock.restoreAll();
    process.env["PATH"] = path;
    rmSync(root, { recursive: true });
  });

  for (const tool of ["micromamba", "mamba", "conda"]) {
    it(`are downloaded once with ${tool}, and only the checked files are kept`, async () => {
      installConda(tool, "genuine");
      await ensure();
      await ensure();
      assert.deepEqual(readdirSync(kubernetesFolder(cache, "kubernetes", PREBUILT)), ["kubelet"]);
      assert.match(
        readFileSync(join(root, "calls"), "utf8"),
        /^create .*--override-channels --channel conda-forge kubernetes-server=1\.2\.3=h0_0 .*\n$/,
      );
    });
  }

  it("are built from source if no conda tool is installed", async () => {
    await assert.rejects(ensure(), FROM_SOURCE);
    assert.deepEqual(lines, []);
  });

  it("are built from source on a processor that the pinned build does not run on", async () => {
    installConda("micromamba", "genuine");
    mock.restoreAll();
    mock.property(process, "arch", "arm64");
    await assert.rejects(ensure(), FROM_SOURCE);
  });

  it("are built from source if a downloaded file has another digest, and that file is deleted", async () => {
    installConda("micromamba", "altered");
    await assert.rejects(ensure(), FROM_SOURCE);
    assert.match(lines.join("\n"), new RegExp(`kubelet has the SHA-256 \\w{64}, expected ${PREBUILT.digests.kubelet}`));
    assert.deepEqual(readdirSync(join(cache, "tools")), []);
  });

  it("are built from source if the download fails, with the tool's reason", async () => {
    installTool("conda", "echo 'the channel is unreachable' >&2; exit 1");
    await assert.rejects(ensure(), FROM_SOURCE);
    assert.match(lines.join("\n"), /because the download failed[^]*the channel is unreachable/);
  });

  itOnLinux("are found in the folder where Go has just built them", async () => {
    for (const name of ["flock", "sh", "cat", "nice"])
      symlinkSync(findExecutable(name, path) ?? assert.fail(name), join(root, name));
    installTool(
      "go",
      `case "$1 $2" in
         env*) echo go1.99.0 ;;
         "list -m") echo '{"GoMod": "/dev/null"}' ;;
         build*) while [ "$1" != -o ]; do shift; done; echo compiled > "$2/kubectl" ;;
       esac`,
    );
    assert.equal(readFileSync(await ensureKubectl(cache, () => undefined), "utf8"), "compiled\n");
  });

  it("are not downloaded if an earlier start compiled them", async () => {
    installConda("micromamba", "genuine");
    mkdirSync(goBinariesFolder(cache, "kubernetes"), { recursive: true });
    await ensure();
    assert.equal(kubernetesFolder(cache, "kubernetes", PREBUILT), goBinariesFolder(cache, "kubernetes"));
    assert.deepEqual(lines, []);
  });
});
