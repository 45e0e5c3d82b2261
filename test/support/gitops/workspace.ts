/**
 * Makes the calls of the Pulumi Kubernetes Operator from a pod with the account that `init --gitops` writes. Read-only
 * mounts of this checkout and of the engine take the place of the image, and a folder takes the place of git.
 */
import assert from "node:assert/strict";
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { type KubeConfig, type KubernetesObject, KubernetesObjectApi, type V1Pod } from "@kubernetes/client-node";
import { parseAllDocuments } from "yaml";
import { IMAGE_ENVIRONMENT, IMAGE_PROJECT_FOLDER, IMAGE_PULUMI_FOLDER } from "../../../cli/gitops/dockerfile.ts";
import { DEPLOYER_ACCOUNT, deployNamespaceOf, manifestFolder } from "../../../deploy/gitops/names.ts";
import { ensurePulumiEngine } from "../../../local/index.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../../local/versions.ts";
import { Pods, pollUntil } from "../cluster/kube.ts";
import { projectPath } from "../paths.ts";
import { runCommandInProcess } from "../processes/inProcessCommand.ts";

const PACKAGE_FOLDER = `${IMAGE_PROJECT_FOLDER}/node_modules/kafka-platform`;
const MANIFEST = JSON.stringify({ private: true, type: "module", dependencies: { "kafka-platform": "1.0.0" } });
const RUN_SECONDS = 900;
const NODE_FOLDER = "/opt/node";

/**
 * The local cluster has only the agent's image, whose Node.js is too old for the Pulumi program. The pod therefore gets
 * this machine's Node.js, with the compiler's libraries that it has loaded.
 */
function copyNodeTo(folder: string): void {
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  const libraries = sharedObjects.filter((path) => /\/lib(?:atomic|stdc\+\+|gcc_s)\.so/.test(path));
  for (const path of libraries) copyFileSync(path, join(folder, basename(path)));
  copyFileSync(process.execPath, join(folder, "node"));
}

export interface WorkspaceRun {
  readonly succeeded: boolean;
  readonly log: string;
}

export class Workspace {
  /** The project, whose contents at the start of a pod are that pod's commit. */
  readonly project: string;
  readonly #folder = mkdtempSync(join(tmpdir(), "kafka-platform-workspace-"));
  readonly #kubeconfig: KubeConfig;
  readonly #stack: string;
  readonly #namespace: string;
  readonly #pods: Pods;
  readonly #podName: string;

  constructor(kubeconfig: KubeConfig, stack: string, platformNamespace: string) {
    this.project = join(this.#folder, "project");
    this.#kubeconfig = kubeconfig;
    this.#stack = stack;
    this.#namespace = deployNamespaceOf(platformNamespace);
    this.#pods = new Pods(kubeconfig, this.#namespace);
    this.#podName = `${stack}-workspace-0`;
    for (const name of ["project", "state", "links", "node", "image/node_modules/kafka-platform"])
      mkdirSync(join(this.#folder, name), { recursive: true });
    chmodSync(join(this.#folder, "state"), 0o777);
    copyNodeTo(join(this.#folder, "node"));
    for (const name of ["project", "image"]) writeFileSync(join(this.#folder, name, "package.json"), MANIFEST);
    symlinkSync(PACKAGE_FOLDER, join(this.#folder, "links/kafka-platform"));
    symlinkSync(`${PACKAGE_FOLDER}/node_modules/@pulumi`, join(this.#folder, "links/@pulumi"));
  }

  /** The folder of the backend that contains the stack's locks. */
  get lockFolder(): string {
    return join(this.#folder, "state/.pulumi/locks/organization/kafka-platform", this.#stack);
  }

  commit(stackFile: string): void {
    copyFileSync(stackFile, join(this.project, `Pulumi.${this.#stack}.yaml`));
  }

  /** Runs `init --gitops` for the committed stack file, and applies everything except the Stack. */
  async install(): Promise<void> {
    await this.#deleteNamespace();
    const { status, stderr } = await runCommandInProcess(
      "init",
      [this.#stack, "--gitops", "--no-workflows"],
      this.project,
    );
    assert.equal(status, 0, stderr);
    const api = KubernetesObjectApi.makeApiClient(this.#kubeconfig);
    for (const file of ["namespaces.yaml", "rbac.yaml"])
      for (const document of parseAllDocuments(
        readFileSync(join(this.project, manifestFolder(this.#stack), file), "utf8"),
      ))
        await api.create(document.toJS() as KubernetesObject);
  }

  /** Starts a new pod, as the operator does for every commit. */
  async start(operation = "up --yes --skip-preview --diff --suppress-progress --exec-kind=auto.local"): Promise<void> {
    await this.#deletePod();
    const pulumi = "pulumi --non-interactive";
    const script = [
      "cp -r /commit /share/source && cd /share/source",
      `${pulumi} install`,
      `${pulumi} stack select --stack ${this.#stack} || ${pulumi} stack init ${this.#stack}`,
      `${pulumi} ${operation} --stack ${this.#stack}`,
      `${pulumi} stack output --json --stack ${this.#stack}`,
    ];
    await this.#pods.core.createNamespacedPod({ namespace: this.#namespace, body: await this.#pod(script.join("\n")) });
  }

  /** Waits until the pod has ended. */
  async result(): Promise<WorkspaceRun> {
    const phase = await pollUntil(`the end of ${this.#podName}`, RUN_SECONDS, () => this.#finalPhase());
    const log = await this.#pods.core.readNamespacedPodLog({ namespace: this.#namespace, name: this.#podName });
    return { succeeded: phase === "Succeeded", log };
  }

  async hasEnded(): Promise<boolean> {
    return (await this.#finalPhase()) !== undefined;
  }

  /** Kills the container's first process, and with it all others. */
  kill(): Promise<void> {
    return this.#pods.killProcess(this.#podName);
  }

  async remove(): Promise<void> {
    await this.#deleteNamespace();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #finalPhase(): Promise<string | undefined> {
    const phase = (await this.#pods.get(this.#podName)).status?.phase;
    return phase === "Succeeded" || phase === "Failed" ? phase : undefined;
  }

  async #deletePod(): Promise<void> {
    await this.#pods.remove(this.#podName).catch(() => undefined);
    await pollUntil(`${this.#podName} is gone`, 60, () => isGone(this.#pods.get(this.#podName)));
  }

  async #deleteNamespace(): Promise<void> {
    const { core } = this.#pods;
    await core.deleteNamespace({ name: this.#namespace }).catch(() => undefined);
    await pollUntil(`namespace ${this.#namespace} is gone`, 120, () =>
      isGone(core.readNamespace({ name: this.#namespace })),
    );
  }

  async #pod(script: string): Promise<V1Pod> {
    const { pulumi, languageHost, providers } = await ensurePulumiEngine();
    const isStandIn = providers.random.origin === "stand-in";
    const plugins = {
      "/opt/language": dirname(languageHost.path),
      "/opt/kubernetes": dirname(providers.kubernetes.path),
      "/opt/random": isStandIn ? projectPath() : dirname(providers.random.path),
    };
    const mounts = Object.entries({
      "/commit": this.project,
      "/state": join(this.#folder, "state"),
      "/node_modules": join(this.#folder, "links"),
      [IMAGE_PROJECT_FOLDER]: join(this.#folder, "image"),
      [PACKAGE_FOLDER]: projectPath(),
      [IMAGE_PULUMI_FOLDER]: dirname(pulumi),
      [NODE_FOLDER]: join(this.#folder, "node"),
      ...plugins,
    });
    const env = {
      ...IMAGE_ENVIRONMENT,
      PATH: [NODE_FOLDER, IMAGE_ENVIRONMENT["PATH"], ...Object.keys(plugins), "/opt/random/local/providers/bin"].join(
        ":",
      ),
      LD_LIBRARY_PATH: NODE_FOLDER,
      PULUMI_BACKEND_URL: "file:///state",
      PULUMI_CONFIG_PASSPHRASE: "passphrase-of-the-tests",
      PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true",
      KAFKA_PLATFORM_NODE: "node",
      HOME: "/share",
      PULUMI_HOME: "/share/pulumi",
    };
    const pod: unknown = {
      metadata: { name: this.#podName },
      spec: {
        serviceAccountName: DEPLOYER_ACCOUNT,
        restartPolicy: "Never",
        terminationGracePeriodSeconds: 1,
        securityContext: {
          runAsNonRoot: true,
          runAsUser: 1000,
          runAsGroup: 1000,
          seccompProfile: { type: "RuntimeDefault" },
        },
        containers: [
          {
            name: "pulumi",
            image: EMBEDDED_IMAGE_NAMES.node,
            command: ["/bin/sh", "-ec", script],
            env: Object.entries(env).map(([name, value]) => ({ name, value })),
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
            volumeMounts: [
              { name: "share", mountPath: "/share" },
              ...mounts.map(([mountPath], index) => ({
                name: `host-${index}`,
                mountPath,
                readOnly: mountPath !== "/state",
              })),
            ],
          },
        ],
        volumes: [
          { name: "share", emptyDir: {} },
          ...mounts.map(([, path], index) => ({ name: `host-${index}`, hostPath: { path } })),
        ],
      },
    };
    return pod as V1Pod;
  }
}

const isGone = (read: Promise<unknown>): Promise<boolean> =>
  read.then(
    () => false,
    () => true,
  );
