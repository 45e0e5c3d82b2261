/** Tests the local cluster on kind, k3d and minikube against stand-ins that record how they are called. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import {
  componentsOmittedLocally,
  componentsToDeployLater,
  localClusterRequirements,
  requirementsForStart,
  tryLoadLocalSettings,
} from "../../../cli/start/local.ts";
import { findRemediesForError } from "../../../deploy/engine/remedies.ts";
import { assertStackFits } from "../../../local/containerSizing.ts";
import { findContainerCluster } from "../../../local/containers/state.ts";
import { deleteContainerCluster } from "../../../local/containers.ts";
import { ensurePulumiEngine } from "../../../local/engine.ts";
import { downloadPulumiEngine } from "../../../local/fetch.ts";
import { findLocalCluster, type LocalClusterRequirements } from "../../../local/index.ts";
import { EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { deploymentRunning, FakeLaptop, GIB } from "../../support/fakes/laptop.ts";
import { projectPath } from "../../support/paths.ts";

const TOOLS = ["kind", "k3d", "minikube"] as const;
const TLS = { images: [], certManager: true };
const STOPPED = 'echo "{}"; echo "Cannot connect to the Docker daemon. Is the docker daemon running?" >&2; exit 1';
const PODMAN_INFO = `echo '${JSON.stringify({ host: { cpus: 5, memTotal: 2 * GIB, arch: "arm64" } })}'`;

const requesting = (cpu: number, gibibytes: number): LocalClusterRequirements => ({
  images: [],
  certManager: false,
  requestsOn: () => ({ cpu, memory: gibibytes * GIB }),
});

describe("the local cluster on a laptop", () => {
  let laptop: FakeLaptop;
  const progress = (): string => laptop.progress.join("\n");
  const takeChangingCalls = (): string[] =>
    laptop.takeCalls().filter((call) => !/^docker (?:info|container inspect) /.test(call));
  const assertCalled = (pattern: RegExp): void => {
    assert.match(laptop.takeCalls().join("\n"), pattern);
  };

  beforeEach(async () => {
    laptop = new FakeLaptop();
    await laptop.open();
  });
  afterEach(() => {
    laptop.close();
  });

  describe("when it is created", () => {
    beforeEach(() => {
      laptop.installDocker();
    });

    for (const tool of TOOLS) {
      it(`rejects the commands that add or disrupt hosts on ${tool}`, async () => {
        laptop.installClusterTool(tool);
        await laptop.start();
        laptop.takeCalls();
        const command = { kind: "up --nodes 3", k3d: "host kill a", minikube: "host drain a" }[tool];
        const args = [projectPath("deploy/command.mjs"), "local", ...command.split(" ")];
        const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
        assert.equal(status, 1);
        assert.match(
          stderr,
          new RegExp(`^error: Only the embedded cluster can have hosts, but the local cluster runs in ${tool}`),
        );
        assert.deepEqual(laptop.takeCalls(), []);
      });
    }

    it("is found again, and is deleted with its state", async () => {
      laptop.installClusterTool("kind");
      const cluster = await laptop.start();
      const { kubeconfig } = cluster;
      assert.deepEqual(cluster, { kubeconfig, origin: "kind", machine: { cpus: 4, memory: 16 * GIB, arch: "amd64" } });
      assert.deepEqual(findLocalCluster(), cluster);
      assertCalled(/^kind create cluster --kubeconfig \S+ --wait 5m .*--name kafka-platform$/m);
      await deleteContainerCluster(findContainerCluster() ?? assert.fail(), () => undefined);
      assert.deepEqual(takeChangingCalls(), [`kind delete cluster --kubeconfig ${kubeconfig} --name kafka-platform`]);
      assert.equal(existsSync(kubeconfig), false);
      assert.equal(findLocalCluster(), undefined);
    });

    it("is not used while its kubeconfig contains another cluster, and works again once that is removed", async () => {
      laptop.installClusterTool("kind");
      const { kubeconfig } = await laptop.start();
      const { clusters, users } = parse(readFileSync(kubeconfig, "utf8")) as Record<"clusters" | "users", [object]>;
      const local = { ...clusters[0], name: "kind" };
      const allUsers = [
        { name: "prod", user: { token: "other" } },
        { ...users[0], name: "kind" },
      ];
      writeFileSync(kubeconfig, stringify({ clusters: [local, { name: "prod", cluster: {} }], users: allUsers }));
      await assert.rejects(laptop.start(), /contains the clusters kind, prod.*delete-cluster/);

      writeFileSync(kubeconfig, stringify({ clusters: [local], users: allUsers }));
      laptop.takeCalls();
      assert.equal((await laptop.start()).origin, "kind");
      assert.deepEqual(takeChangingCalls(), []);
    });

    it("uses the next tool if one fails, and cleans up after the failed tool", async () => {
      laptop.install("kind", 'case "$1" in create) echo "no space left" >&2; exit 1 ;; esac');
      laptop.installClusterTool("k3d");
      assert.equal((await laptop.start()).origin, "k3d");
      assert.match(progress(), /kind could not create a cluster: .*no space left/);
      assertCalled(/^kind delete cluster/m);
      assert.equal(existsSync(join(laptop.root, "state/kafka-platform/kind")), false);
    });

    it("keeps someone else's cluster with the same name", async () => {
      writeFileSync(join(laptop.root, "kind-cluster"), "");
      laptop.installClusterTool("kind");
      await assert.rejects(laptop.start(), /already has a cluster named .*`kind delete cluster --name kafka-platform`/);
      assert.ok(existsSync(join(laptop.root, "kind-cluster")));
    });

    it("is created once by two commands that start at the same time", async () => {
      laptop.installClusterTool("kind");
      const [first, second] = await Promise.all([laptop.start(), laptop.start()]);
      assert.deepEqual(second, first);
      assert.equal(laptop.takeCalls().filter((call) => /^kind (create|delete)/.test(call)).length, 1);
      assert.match(progress(), /waiting for another command/);
    });

    it("ignores a lock that an interrupted command or a reboot left behind", async () => {
      laptop.installClusterTool("kind");
      const lock = join(laptop.root, "state/kafka-platform/cluster.lock");
      mkdirSync(dirname(lock), { recursive: true });
      writeFileSync(lock, String(spawnSync("cat").pid));
      await laptop.start();
      assert.equal(existsSync(lock), false);
      rmSync(join(dirname(lock), "kind"), { recursive: true });
      rmSync(join(laptop.root, "kind-cluster"));
      writeFileSync(lock, String(process.pid));
      utimesSync(lock, 0, 0);
      await laptop.start();
      assert.equal(existsSync(lock), false);
      assert.doesNotMatch(progress(), /waiting/);
    });

    it("is created and resumed on Podman, also if Podman is installed as `docker`", async () => {
      for (const name of ["docker", "podman"]) laptop.install(name, PODMAN_INFO);
      laptop.installClusterTool("kind");
      await laptop.start();
      laptop.failures.readyz = 1;
      await laptop.start();
      assertCalled(/^podman start kafka-platform-control-plane/m);
    });

    it("runs Kubernetes 1.34 on kind and k3d", async () => {
      laptop.installClusterTool("kind", '"create cluster") exit 1 ;;');
      laptop.installClusterTool("k3d");
      await laptop.start();
      assertCalled(
        /^kind create .* --image kindest\/node:v1\.34\.\d+@sha256:\w{64} [^]*^k3d .* --image rancher\/k3s:v1\.34\./m,
      );
    });

    for (const [known, flag] of [
      ["v1.35.0 v1.34.3 v1.34.2", "--kubernetes-version v1.34.3"],
      ["v1.34.0-rc.1 v1.33.1", undefined],
    ] as const) {
      it(`passes ${flag ?? "no version"} to a minikube that knows ${known}`, async () => {
        laptop.installClusterTool("minikube", `"config defaults") printf '* %s\\n' ${known} ;;`);
        await laptop.start();
        assert.equal(/--kubernetes-version \S+/.exec(laptop.takeCalls().join("\n"))?.[0], flag);
      });
    }

    it("makes k3d evict pods only below 1 GiB of free disk space", async () => {
      laptop.installClusterTool("k3d");
      await laptop.start();
      assertCalled(/ --k3s-arg=--kubelet-arg=eviction-hard=imagefs.available<1Gi,nodefs.available<1Gi@server:\* /);
    });

    it("has a remedy for disk pressure", () => {
      for (const message of [
        "0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.",
        "Pod was rejected: The node had condition: [DiskPressure].",
        "The node was low on resource: ephemeral-storage.",
      ]) {
        assert.match(findRemediesForError(message).join("\n"), /low on disk space.*docker system df/);
      }
    });
  });

  describe("without a usable container engine", () => {
    /** The laptop has no Go, so the embedded cluster is no alternative. */
    async function assertFailsEarly(message: RegExp): Promise<void> {
      await assert.rejects(laptop.start(), { message });
      assert.deepEqual(laptop.progress, []);
      assert.equal(existsSync(join(laptop.root, "cache")), false, "the cache is not locked");
    }

    it("reports that Docker is stopped", async () => {
      laptop.install("docker", STOPPED);
      laptop.installClusterTool("kind");
      await assertFailsEarly(/^kind is installed, but `docker info` failed: Cannot connect.*\nStart Docker/);
    });

    it("reports that the user may not use Docker, also if `docker info` exits with 0", async () => {
      laptop.installClusterTool("k3d");
      const denied = "permission denied while trying to connect to the Docker daemon socket";
      for (const script of [`echo "${denied}" >&2; exit 1`, `echo '{"NCPU":0,"ServerErrors":["${denied}"]}'`]) {
        laptop.install("docker", script);
        await assertFailsEarly(
          /^k3d is installed, but `docker info` failed: permission denied.*\n.*usermod -aG docker/,
        );
      }
    });

    it("reports a missing cluster tool", async () => {
      laptop.installDocker();
      await assertFailsEarly(/^Docker is running, but kind, k3d and minikube are not on PATH. Install one/);
      laptop.install("docker", STOPPED);
      await assertFailsEarly(/^`docker info` failed: .*\nStart Docker.*\nYou also need kind, k3d or minikube/);
    });

    it("reports that k3d cannot use Podman", async () => {
      laptop.install("podman", PODMAN_INFO);
      laptop.installClusterTool("k3d");
      await assertFailsEarly(/^k3d is installed, but it needs Docker, which is not on PATH/);
    });
  });

  describe("and the size of the container engine's machine", () => {
    const devStack = () => localClusterRequirements(tryLoadLocalSettings("dev"), "dev");

    it("is read from Podman if Docker is stopped, and a stack that is too large creates nothing", async () => {
      laptop.install("docker", STOPPED);
      laptop.install("podman", PODMAN_INFO);
      laptop.installClusterTool("kind");
      await assert.rejects(laptop.start(requesting(1, 3.4)), {
        message: /^The stack does not fit. Podman has 5 CPUs and 2.0 GiB.* 1.95 CPUs and 3.7 GiB/,
      });
      assert.doesNotMatch(laptop.takeCalls().join("\n"), /kind create/);
    });

    it("gets a remedy for each operating system, with `podman machine` only on macOS", () => {
      const [requests, machine] = [
        { cpu: 1, memory: 2 * GIB },
        { cpus: 5, memory: 2 * GIB, arch: "arm64" },
      ];
      for (const [platform, remedy] of [
        ["darwin", /podman machine set --cpus 5 --memory 5120 /],
        ["win32", /5 CPUs and 5 GiB .*\.wslconfig/],
        ["linux", /Use a machine with at least 5 CPUs and 5 GiB/],
      ] as const) {
        assert.throws(() => {
          assertStackFits(requests, requests, { engine: "podman", machine }, () => undefined, platform);
        }, remedy);
      }
    });

    it("is ignored for a cluster without a recorded size, which keeps its components and accepts the stack", async () => {
      laptop.installDocker();
      laptop.installClusterTool("kind");
      rmSync(join(dirname((await laptop.start()).kubeconfig), "machine.json"));
      laptop.installDocker(1, 1, "aarch64");
      laptop.failures.readyz = 1;
      assert.ok(!componentsOmittedLocally("dev", await laptop.start(devStack())).includes("ksqldb"));
    });

    it("rejects a stack that requests too much CPU, unless another tool needs less for itself", async () => {
      laptop.installDocker(2);
      laptop.installClusterTool("kind");
      await assert.rejects(laptop.start(requesting(1.33, 1)), /request 2.28 CPUs.*at least 3 CPUs and 16 GiB/);
      laptop.installClusterTool("k3d");
      assert.equal((await laptop.start(requesting(1.33, 1))).origin, "k3d");
    });

    it("causes a warning if the stack only just fits", async () => {
      laptop.installDocker(2, 3.8);
      laptop.installClusterTool("kind");
      await laptop.start(requesting(0.88, 3.4));
      assert.match(progress(), /^Memory is tight. Docker has 2 CPUs and 3.8 GiB/);
    });

    it("is passed to minikube", async () => {
      laptop.installDocker(6, 2);
      laptop.installClusterTool("minikube");
      await laptop.start();
      assertCalled(/^minikube start --driver docker .*--cpus 6 --memory 1920mb /m);
    });

    for (const [cpus, gibibytes, arch, omitted] of [
      [4, 16, "x86_64", []],
      [4, 16, "aarch64", ["ksqldb"]],
      [4, 7.7, "x86_64", ["ksqldb", "schemaRegistry", "connect"]],
      [2, 16, "x86_64", ["ksqldb", "schemaRegistry", "connect", "ui"]],
    ] as const) {
      it(`leaves ${omitted.join(", ") || "nothing"} out of dev on ${cpus} ${arch} CPUs with ${gibibytes} GiB`, async () => {
        laptop.installDocker(cpus, gibibytes, arch);
        laptop.installClusterTool("kind");
        assert.deepEqual(componentsOmittedLocally("dev", await laptop.start(devStack())), omitted);
      });
    }

    it("is compared with the requests of a real stack", async () => {
      laptop.installDocker(4, 1);
      laptop.installClusterTool("kind");
      await assert.rejects(laptop.start(devStack()), /The stack does not fit/);
    });

    it("is compared again by each `start`, but does not stop the other commands", async () => {
      const start = () => laptop.start(requirementsForStart(tryLoadLocalSettings("dev"), "dev"));
      laptop.installDocker();
      laptop.installClusterTool("kind");
      await start();
      laptop.installDocker(4, 1);
      await assert.rejects(start(), /The stack does not fit. Docker has 4 CPUs and 1.0 GiB/);
      laptop.failures.readyz = 1;
      await assert.rejects(start(), /The stack does not fit/);
      await laptop.start(devStack());
      laptop.installDocker();
      await start();
    });

    it("does not remove components from a running stack when it changes", async () => {
      laptop.installDocker();
      laptop.installClusterTool("kind");
      await laptop.start();
      laptop.installDocker(2, 4);
      laptop.failures.readyz = 1;
      assert.deepEqual(componentsOmittedLocally("dev", await laptop.start()), []);
    });
  });

  for (const tool of TOOLS) {
    describe(`that exists in ${tool}`, () => {
      beforeEach(async () => {
        laptop.installDocker();
        laptop.installClusterTool(tool);
        await laptop.start();
        laptop.takeCalls();
        laptop.progress.length = 0;
      });

      it("changes nothing and prints nothing if the cluster is ready", async () => {
        assert.equal((await laptop.start()).origin, tool);
        assert.deepEqual([takeChangingCalls(), laptop.progress], [[], []]);
      });

      it("is started after a reboot, although its port is open, and is awaited until a node is Ready", async () => {
        Object.assign(laptop.failures, { readyz: 3, node: 2 });
        await laptop.start();
        assert.deepEqual([laptop.failures.readyz, laptop.failures.node], [0, 0]);
        assert.deepEqual(laptop.progress, [`starting the ${tool} cluster`]);
        assertCalled(
          {
            kind: /^docker start kafka-platform-control-plane\nkind export kubeconfig/m,
            k3d: /^k3d cluster start kafka-platform/m,
            minikube: /^minikube start --driver docker --embed-certs --wait=all --profile/m,
          }[tool],
        );
      });

      it("keeps its state and reports the cause if Docker is stopped or the cluster stays unready", async () => {
        laptop.failures.readyz = Infinity;
        await assert.rejects(laptop.start(undefined, 0), /was not ready within 0 s: .*etcd failed[^]*local down/);
        laptop.install("docker", STOPPED);
        laptop.install(tool, "exit 1");
        await assert.rejects(
          laptop.start(),
          /The local cluster runs on \w+, but `docker info` failed: .*\nStart Docker/,
        );
        assert.ok(existsSync(findLocalCluster()?.kubeconfig ?? ""));
      });

      it("is created again if someone deleted it with the tool", async () => {
        rmSync(join(laptop.root, `${tool}-cluster`));
        laptop.failures.readyz = 1;
        await laptop.start();
        assert.match(progress(), /^creating a cluster/m);
      });

      it("keeps a copy of its state if the tool does not list it, as under another Docker context", async () => {
        const folder = dirname(findLocalCluster()?.kubeconfig ?? assert.fail());
        writeFileSync(join(folder, "stacks"), "passwords");
        rmSync(join(laptop.root, `${tool}-cluster`));
        laptop.failures.readyz = 1;
        await laptop.start();
        const [, copy = assert.fail(progress())] = /its state is now in (.*)/.exec(progress()) ?? [];
        assert.equal(readFileSync(join(copy, "stacks"), "utf8"), "passwords");
        assert.equal(existsSync(join(folder, "stacks")), false);
      });
    });
  }

  describe("and cert-manager", () => {
    const INSTALLED = [
      "/api/v1/namespaces/cert-manager",
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/issuers",
      "/apis/apps/v1/namespaces/cert-manager/deployments/cert-manager-webhook",
      "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/hook",
      "/apis/apps/v1/namespaces/cert-manager/deployments/cert-manager",
    ];
    const installed = (): string[] => [...laptop.objects.keys()];

    beforeEach(() => {
      laptop.installDocker();
    });

    for (const tool of TOOLS) {
      it(`is installed once on ${tool}, and the start waits for its webhook`, async () => {
        laptop.installClusterTool(tool);
        Object.assign(laptop.failures, { webhookPod: 2, dryRun: 2 });
        await laptop.start(TLS);
        assert.deepEqual(installed(), INSTALLED);
        assert.deepEqual([laptop.failures.webhookPod, laptop.failures.dryRun], [0, 0]);
        laptop.requests.length = 0;
        await laptop.start(TLS);
        assert.doesNotMatch(laptop.requests.join("\n"), /PATCH/);
      });
    }

    describe("on kind", () => {
      beforeEach(() => {
        laptop.installClusterTool("kind");
      });

      it("is installed only for a stack that uses TLS and does not install cert-manager itself", async () => {
        const settings = tryLoadLocalSettings("prod") ?? assert.fail();
        const withCertManager = (certManager: "install" | "present") =>
          localClusterRequirements({ ...settings, certificates: { ...settings.certificates, certManager } });
        await laptop.start(localClusterRequirements(tryLoadLocalSettings("dev")));
        await laptop.start(withCertManager("install"));
        await laptop.start();
        assert.deepEqual([installed(), laptop.downloads], [[], 0]);
        await laptop.start(withCertManager("present"));
        assert.deepEqual(installed(), INSTALLED);
      });

      it("completes an interrupted installation without a second download", async () => {
        laptop.rejectedPath = "validatingwebhook";
        await assert.rejects(laptop.start(TLS), /ValidatingWebhookConfiguration hook: .*503.*\nRun the same command/);
        laptop.rejectedPath = undefined;
        await laptop.start(TLS);
        assert.deepEqual([installed(), laptop.downloads], [INSTALLED, 1]);
      });

      it("never changes an existing cert-manager, but waits for it", async () => {
        const path = "/apis/apps/v1/namespaces/other/deployments/certs";
        laptop.objects.set(path, deploymentRunning("certs", "cert-manager-controller:v1"));
        laptop.failures.dryRun = 2;
        await laptop.start(TLS);
        assert.deepEqual([installed(), laptop.downloads, laptop.failures.dryRun], [[path], 0, 0]);
      });

      it("reports a webhook that stays unready, and keeps the cluster", async () => {
        laptop.failures.dryRun = Infinity;
        await assert.rejects(laptop.start(TLS, 0), /was not ready .*failed calling webhook.*\n.*describe pods/);
        assert.equal(findLocalCluster()?.origin, "kind");
      });

      it("applies nothing from a download with another digest", async () => {
        laptop.manifest += "# changed\n";
        await assert.rejects(
          laptop.start(TLS),
          new RegExp(`its SHA-256 is \\w{64}, expected ${laptop.release.sha256}`),
        );
        assert.deepEqual(installed(), []);
      });

      it("accepts a manually downloaded manifest only with the right digest", async () => {
        process.env["KAFKA_PLATFORM_FETCH"] = "false";
        const file = join(laptop.root, "cache/downloads/cert-manager-v9.yaml");
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, laptop.manifest.slice(0, 100));
        await assert.rejects(laptop.start(TLS), (error: Error) =>
          error.message.includes(`-o "${file}" ${laptop.release.url}`),
        );
        writeFileSync(file, laptop.manifest);
        await laptop.start(TLS);
        assert.deepEqual([installed(), laptop.downloads], [INSTALLED, 0]);
      });
    });
  });

  describe("and its Pulumi engine", () => {
    const NPX_ARGUMENTS = `--yes pulumi@${EMBEDDED_VERSIONS.pulumiPackage} version`;

    it("uses the official releases, which the npm package and the CLI download", async () => {
      const { root } = laptop;
      const to = join(root, "pulumi/versions", EMBEDDED_VERSIONS.pulumi, "bin");
      laptop.install(
        "npx",
        `mkdir -p ${to} && cat > ${to}/pulumi <<'END'
#!/bin/sh
echo "pulumi $*" >> ${root}/calls
folder=${root}/pulumi/plugins/resource-$4-v$5
mkdir -p $folder && printf '#!/bin/sh\\n' > $folder/pulumi-resource-$4 && chmod +x $folder/pulumi-resource-$4
END
chmod +x ${to}/pulumi && cp ${to}/pulumi ${to}/pulumi-language-nodejs`,
      );
      const env = { ...process.env, HOME: join(root, "home"), PULUMI_HOME: join(root, "pulumi") };
      const engine = await ensurePulumiEngine({
        env,
        fetch: true,
        progress: (line) => void laptop.progress.push(line),
      });
      assert.doesNotMatch(progress(), /the download failed/);
      assertCalled(new RegExp(`^npx ${NPX_ARGUMENTS}\n[^]*pulumi plugin install resource kubernetes 4\\.`));
      assert.deepEqual(
        [engine.pulumiOrigin, engine.providers.kubernetes.origin, engine.providers.random.origin],
        ["found", "found", "found"],
      );
    });

    it("runs npx through the command interpreter on Windows", async () => {
      laptop.install("cmd.exe");
      const nothing = {
        pulumi: undefined,
        languageHost: undefined,
        providers: { kubernetes: undefined, random: undefined },
      };
      await downloadPulumiEngine(
        { PATH: process.env["PATH"] },
        () => nothing,
        () => undefined,
        { platform: "win32" },
      );
      assert.deepEqual(laptop.takeCalls(), [`cmd.exe /d /c npx ${NPX_ARGUMENTS}`]);
    });
  });

  it("defers optional components, such as ksqlDB and the web UI, in a stack's first deployment", () => {
    assert.deepEqual(componentsToDeployLater("dev"), ["schemaRegistry", "connect", "ksqldb", "ui"]);
  });
});
