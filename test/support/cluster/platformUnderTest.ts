/** A running platform for cluster tests, with a dedicated stack, its pods, and client settings for this machine. */
import { isDeepStrictEqual } from "node:util";
import { type KubernetesObject, RbacAuthorizationV1Api, type V1PodSpec } from "@kubernetes/client-node";
import type { SettingsInput } from "../../../components/schema.ts";
import { type PodRunResult, runOneOffJob } from "../../../deploy/cluster/cluster.ts";
import type { DeployEvent, DeployOptions, OperationResult, UpOptions, UpResult } from "../../../deploy/index.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { EMBEDDED_NETWORK, embeddedClusterPaths } from "../../../local/layout.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { StackUnderTest } from "../engine/stackUnderTest.ts";
import { useClusterDns } from "./clusterDns.ts";
import { Pods, pollUntil } from "./kube.ts";

/**
 * The time in seconds to wait for a namespace's deletion. Kafka nodes that all stop at once without the shutdown gate
 * use their whole grace period, because no controller is left to approve a controlled shutdown.
 */
const LONGEST_GRACE = 330;

export class PlatformUnderTest {
  readonly stack: StackUnderTest;
  readonly pods: Pods;
  /** A namespace for client applications, which the stack creates. */
  readonly clientNamespace: string;
  /** The events of all deployments, previews and destroy operations. */
  readonly events: DeployEvent[] = [];
  readonly #restoreDns: () => void;
  #base: SettingsInput;
  /** The settings of the last deployment. Undefined before the first deployment and after a failed one. */
  #applied: SettingsInput | undefined;
  #outputs: UpResult["outputs"] = {};

  private constructor(stack: StackUnderTest, base: SettingsInput) {
    this.stack = stack;
    this.pods = new Pods(stack.kubeconfig, stack.namespace);
    this.clientNamespace = `${stack.namespace}-app`;
    // The default preset has the client namespace `selfmonitor`, which may belong to another stack. The other presets
    // have no client namespace.
    const another = base.preset === undefined ? { selfmonitor: null } : {};
    this.#base = deepMergeSettings(base, {
      clients: { namespaces: { ...another, [this.clientNamespace]: { create: true } } },
    });
    this.#restoreDns = useClusterDns(EMBEDDED_NETWORK.node);
  }

  /** Opens the stack, and deletes the objects that an interrupted earlier run has left behind. */
  static async open(name: string, base: SettingsInput): Promise<PlatformUnderTest> {
    const platform = new PlatformUnderTest(await StackUnderTest.open(name), base);
    await platform.removeObjects();
    return platform;
  }

  /** Writes the base settings, merged with `change`, into the stack file, for a command that reads that file. */
  configure(change: SettingsInput = {}): void {
    this.#applied = undefined;
    this.stack.configure(deepMergeSettings(this.#base, change));
  }

  /** Deploys the base settings, merged with `change`. */
  async up(
    change: SettingsInput = {},
    options: UpOptions = {},
    program?: Parameters<StackUnderTest["up"]>[2],
  ): Promise<UpResult> {
    const settings = deepMergeSettings(this.#base, change);
    this.#applied = undefined;
    const result = await this.stack.up(settings, this.#heard(options), program);
    this.#applied = settings;
    this.#outputs = result.outputs;
    return result;
  }

  /** Applies the next step of a multi-step procedure. The step edits the stack file itself. */
  async next(...step: Parameters<StackUnderTest["next"]>): Promise<void> {
    this.#applied = undefined;
    this.#outputs = (await this.stack.next(...step)).outputs;
  }

  /**
   * Moves the brokers to the volumes that `change` specifies.
   * @returns the claims that were replaced
   */
  nextVolumes(change: SettingsInput): Promise<readonly string[]> {
    this.#applied = undefined;
    return this.stack.nextVolumes(deepMergeSettings(this.#base, change));
  }

  /**
   * Recovers the platform from its backup bucket alone.
   * @param env the environment with the bucket's access keys
   * @returns the lines that the recovery printed
   */
  async recover(env: NodeJS.ProcessEnv): Promise<string[]> {
    const said = await this.stack.recover(this.#base, env);
    this.#outputs = await this.stack.outputs();
    return said;
  }

  /** Adds a change to the base settings. Use it for irreversible changes, such as more partitions or a new password. */
  keep(change: SettingsInput): void {
    this.#base = deepMergeSettings(this.#base, change);
  }

  /** Deploys the base settings, unless they are already deployed. */
  async settle(): Promise<void> {
    if (!isDeepStrictEqual(this.#applied, this.#base)) await this.up();
  }

  /** Previews a deployment of the base settings, merged with `change`. */
  async preview(change: SettingsInput = {}, options: DeployOptions = {}): Promise<OperationResult> {
    return this.stack.preview(deepMergeSettings(this.#base, change), this.#heard(options));
  }

  async destroy(options: DeployOptions = {}): Promise<OperationResult> {
    return this.stack.destroy(this.#heard(options));
  }

  #heard<T extends DeployOptions>(options: T): T {
    const onEvent = (event: DeployEvent): void => {
      this.events.push(event);
      options.onEvent?.(event);
    };
    return { ...options, onEvent };
  }

  /** The client settings for this machine, with the broker addresses from the stack's outputs. */
  get client(): KafkaTestClient {
    return { brokers: String(this.#outputs["brokers"]).split(",") };
  }

  /** The outputs of the last deployment. */
  get outputs(): UpResult["outputs"] {
    return this.#outputs;
  }

  /** Returns the client settings with which this machine connects as the user whose Secret has this name. */
  async login(secret: string, namespace = this.clientNamespace): Promise<KafkaTestClient> {
    const { data = {} } = await this.pods.core.readNamespacedSecret({ name: secret, namespace });
    const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
    const [username, password, ca] = [text("username"), text("password"), text("ca.crt")];
    const sasl = { mechanism: "SCRAM-SHA-512", username, password } as const;
    return {
      brokers: text("bootstrap.servers").split(","),
      sasl,
      ...(ca === "" ? {} : { tls: { ca }, tlsServerName: true }),
    };
  }

  /** Runs a pod to completion, and returns its result and output. */
  async runPod(name: string, pod: V1PodSpec, namespace = this.stack.namespace, seconds = 120): Promise<PodRunResult> {
    return runOneOffJob(
      { kubeconfig: embeddedClusterPaths(cacheFolder()).kubeconfig },
      { namespace, name, pod, seconds },
    );
  }

  async close(): Promise<void> {
    this.#restoreDns();
    await this.removeObjects();
    await this.stack.remove();
  }

  /** Deletes everything that the stack has in the cluster, and keeps its state. */
  async removeObjects(): Promise<void> {
    const { core } = this.pods;
    const rbac = this.stack.kubeconfig.makeApiClient(RbacAuthorizationV1Api);
    const own = ({ metadata }: KubernetesObject): string[] =>
      metadata?.name?.startsWith(`${this.stack.namespace}-`) ? [metadata.name] : [];
    for (const name of (await rbac.listClusterRoleBinding()).items.flatMap(own)) {
      await rbac.deleteClusterRoleBinding({ name });
    }
    for (const name of (await rbac.listClusterRole()).items.flatMap(own)) await rbac.deleteClusterRole({ name });
    for (const name of [this.stack.namespace, this.clientNamespace]) {
      await core.deleteNamespace({ name }).catch(() => undefined);
      // The pods need no grace period to wait for their peers, because no client is served any more.
      await core.deleteCollectionNamespacedPod({ namespace: name, gracePeriodSeconds: 0 }).catch(() => undefined);
      await pollUntil(`namespace ${name} is gone`, LONGEST_GRACE, () =>
        core.readNamespace({ name }).then(
          () => false,
          () => true,
        ),
      );
    }
  }
}
