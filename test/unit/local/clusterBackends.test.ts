/** The ways to a Kubernetes on one's own machine, with stand-ins for the tools that write down how they are called. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { deleteContainerCluster, findContainerCluster, findUsableContainerTools } from "../../../local/containers.ts";
import { ensurePulumiEngine } from "../../../local/engine.ts";
import { ensureLocalCluster, findLocalCluster } from "../../../local/index.ts";
import { EMBEDDED_VERSIONS } from "../../../local/versions.ts";

describe("a Kubernetes of a machine's own", () => {
  let root: string;
  const kept = { ...process.env };
  /** A program that writes its command line down and does what a shell script says. */
  const tool = (name: string, script = ""): void => {
    const file = join(root, name);
    writeFileSync(file, `#!/bin/sh\necho "${name} $*" >> ${join(root, "called")}\n${script}\n`);
    chmodSync(file, 0o755);
  };
  const called = (): string[] => readFileSync(join(root, "called"), "utf8").trim().split("\n");
  const said: string[] = [];
  const start = () => ensureLocalCluster((line) => void said.push(line));
  /** Remembers its clusters as the real one does. */
  const KIND = (folder: string) => `case "$1 $2" in
    "create cluster") echo kafka-platform > ${folder}/kinds; echo config > "$4" ;;
    "delete cluster") rm -f ${folder}/kinds ;;
    "get clusters") cat ${folder}/kinds 2>/dev/null || true ;;
  esac`;

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "own-cluster-"));
    said.length = 0;
    Object.assign(process.env, {
      PATH: [root, "/usr/bin", "/bin"].join(delimiter),
      XDG_STATE_HOME: join(root, "state"),
      KAFKA_PLATFORM_CACHE: join(root, "cache"),
    });
    tool("docker");
  });
  afterEach(() => {
    Object.assign(process.env, kept);
    // Empty counts as unset.
    for (const name of ["XDG_STATE_HOME", "KAFKA_PLATFORM_CACHE"]) process.env[name] = kept[name] ?? "";
    rmSync(root, { recursive: true });
  });

  it("is made by kind where a container engine runs, found again, and removed with its state", async () => {
    tool("kind", KIND(root));
    const { kubeconfig, origin } = await start();
    assert.equal(origin, "kind");
    assert.equal(readFileSync(kubeconfig, "utf8"), "config\n");
    assert.match(said.join("\n"), /by kind on docker: some three minutes/);
    assert.deepEqual(findLocalCluster(), { kubeconfig, origin });
    assert.ok(called().includes(`kind create cluster --kubeconfig ${kubeconfig} --wait 5m --name kafka-platform`));

    assert.deepEqual(await start(), { kubeconfig, origin });
    assert.equal(called().filter((line) => line.startsWith("kind create")).length, 1, "not made twice");
    assert.ok(called().includes("docker start kafka-platform-control-plane"));

    const made = findContainerCluster();
    assert.ok(made);
    await deleteContainerCluster(made, () => undefined);
    assert.equal(called().at(-1), `kind delete cluster --kubeconfig ${kubeconfig} --name kafka-platform`);
    assert.equal(existsSync(kubeconfig), false);
    assert.equal(findLocalCluster(), undefined);
  });

  it("is not spoken of where its API server answers", async () => {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    try {
      tool("kind", KIND(root));
      const { kubeconfig } = await start();
      said.length = 0;
      writeFileSync(kubeconfig, `server: https://127.0.0.1:${(server.address() as AddressInfo).port}\n`);
      await start();
      assert.deepEqual(said, []);
    } finally {
      server.close();
    }
    await start();
    assert.deepEqual(said, ["starting the cluster of kind"]);
  });

  it("is made by the next tool where one fails, which says why and leaves nothing", async () => {
    tool("kind", 'case "$1" in create) echo "no space left" >&2; exit 1 ;; esac');
    tool("k3d", 'case "$1" in kubeconfig) echo config ;; esac');
    assert.equal((await start()).origin, "k3d");
    assert.match(said.join("\n"), /kind did not bring up a cluster: .*no space left/);
    assert.ok(called().some((line) => line.startsWith("kind delete cluster")));
    assert.equal(existsSync(join(root, "state/kafka-platform/kind")), false);
  });

  it("is none that somebody else made under the same name, which stays", async () => {
    writeFileSync(join(root, "kinds"), "kafka-platform\n");
    tool("kind", KIND(root));
    tool("minikube", 'case "$1" in profile) exit 14 ;; esac');
    assert.equal((await start()).origin, "minikube");
    assert.match(said.join("\n"), /kind has a cluster kafka-platform already, which was not made here/);
    assert.ok(existsSync(join(root, "kinds")));
  });

  it("is not asked of tools whose container engine does not run", async () => {
    tool("docker", 'echo "Cannot connect to the Docker daemon" >&2; exit 1');
    tool("kind");
    assert.deepEqual(await findUsableContainerTools(), []);
    tool("podman");
    tool("k3d");
    assert.deepEqual(await findUsableContainerTools(), [["kind", "podman"]]);
  });

  describe("and its Pulumi engine", () => {
    const env = () => ({
      ...process.env,
      HOME: join(root, "home"),
      PULUMI_HOME: join(root, "pulumi"),
      KAFKA_PLATFORM_FETCH: "true",
    });
    const cli = (to: string) => `mkdir -p ${to} && cat > ${to}/pulumi <<'END'
#!/bin/sh
echo "pulumi $*" >> ${root}/called
folder=${root}/pulumi/plugins/resource-$4-v$5
mkdir -p $folder && printf '#!/bin/sh\\n' > $folder/pulumi-resource-$4 && chmod +x $folder/pulumi-resource-$4
END
chmod +x ${to}/pulumi && cp ${to}/pulumi ${to}/pulumi-language-nodejs`;

    it("are the official releases, which the package pulumi and the CLI fetch", async () => {
      tool("npx", cli(join(root, "pulumi/versions", EMBEDDED_VERSIONS.pulumi, "bin")));
      const engine = await ensurePulumiEngine({ env: env(), fetch: true, progress: (line) => void said.push(line) });
      assert.deepEqual(
        said.filter((line) => line.startsWith("not fetched")),
        [],
      );
      assert.deepEqual(called().slice(0, 1), [`npx --yes pulumi@${EMBEDDED_VERSIONS.pulumiPackage} version`]);
      assert.match(called().join("\n"), /pulumi plugin install resource kubernetes 4\./);
      assert.deepEqual(
        [engine.pulumiOrigin, engine.providers.kubernetes.origin, engine.providers.random.origin],
        ["found", "found", "found"],
      );
    });
  });
});
