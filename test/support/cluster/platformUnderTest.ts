/** A running platform of the cluster tier: a stack of its own, its pods, and a client on this machine that finds them. */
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

/** Seconds; nodes that are stopped at once without their gate use all of their time, as no controller is left to let them go. */
const LONGEST_GRACE = 330;

export class PlatformUnderTest {
  readonly stack: StackUnderTest;
  readonly pods: Pods;
  /** A namespace of applications that the stack makes. */
  readonly clientNamespace: string;
  /** What every operation on the stack has said. */
  readonly events: DeployEvent[] = [];
  readonly #restoreDns: () => void;
  #base: SettingsInput;
  /** Settings of the last `up`; undefined before the first one, and where one has failed. */
  #applied: SettingsInput | undefined;
  #outputs: UpResult["outputs"] = {};

  private constructor(stack: StackUnderTest, base: SettingsInput) {
    this.stack = stack;
    this.pods = new Pods(stack.kubeconfig, stack.namespace);
    this.clientNamespace = `${stack.namespace}-app`;
    // SelfMonitor's own namespace of applications may be another stack's; other presets have none.
    const another = base.preset === undefined ? { selfmonitor: null } : {};
    this.#base = deepMergeSettings(base, {
      clients: { namespaces: { ...another, [this.clientNamespace]: { create: true } } },
    });
    this.#restoreDns = useClusterDns(EMBEDDED_NETWORK.node);
  }

  /** Opens the stack and takes away what an earlier run that was cut short left of it. */
  static async open(name: string, base: SettingsInput): Promise<PlatformUnderTest> {
    const platform = new PlatformUnderTest(await StackUnderTest.open(name), base);
    await platform.#removeObjects();
    return platform;
  }

  /** Brings the stack to its settings, with `change` laid over them. */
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

  /** Takes the next step of a long change, which writes the stack file by itself. */
  async next(...step: Parameters<StackUnderTest["next"]>): Promise<void> {
    this.#applied = undefined;
    this.#outputs = (await this.stack.next(...step)).outputs;
  }

  /** Moves the brokers to the volumes that `change` names. @returns the claims that were replaced */
  nextVolumes(change: SettingsInput): Promise<readonly string[]> {
    this.#applied = undefined;
    return this.stack.nextVolumes(deepMergeSettings(this.#base, change));
  }

  /** Brings the platform back from its bucket alone. @param env has the keys to it @returns what was said */
  async recover(env: NodeJS.ProcessEnv): Promise<string[]> {
    const said = await this.stack.recover(this.#base, env);
    this.#outputs = await this.stack.outputs();
    return said;
  }

  /** Makes a change part of the settings, as nothing leads back from it: more partitions, another password. */
  keep(change: SettingsInput): void {
    this.#base = deepMergeSettings(this.#base, change);
  }

  /** Brings the stack to its settings where it is not there already. */
  async settle(): Promise<void> {
    if (!isDeepStrictEqual(this.#applied, this.#base)) await this.up();
  }

  /** What an `up` to its settings, with `change` laid over them, would do. */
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

  /** How to connect from this machine, by the addresses that the stack gives to applications. */
  get client(): KafkaTestClient {
    return { brokers: String(this.#outputs["brokers"]).split(",") };
  }

  /** Outputs of the last `up`. */
  get outputs(): UpResult["outputs"] {
    return this.#outputs;
  }

  /** How to connect from this machine as the user whose Secret has this name. */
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

  /** Runs a pod to its end and gives what it wrote. */
  async runPod(name: string, pod: V1PodSpec, namespace = this.stack.namespace, seconds = 120): Promise<PodRunResult> {
    return runOneOffJob(
      { kubeconfig: embeddedClusterPaths(cacheFolder()).kubeconfig },
      { namespace, name, pod, seconds },
    );
  }

  async close(): Promise<void> {
    this.#restoreDns();
    await this.#removeObjects();
    await this.stack.remove();
  }

  async #removeObjects(): Promise<void> {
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
      // Nobody is served any more, so that nothing has to wait for a peer.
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
