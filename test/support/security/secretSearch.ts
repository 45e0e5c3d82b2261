/**
 * Searches for secret values in everything that a platform shows to someone who may not read Secrets. Pods, events and
 * passwords come and go, so the search collects data several times and evaluates all of it at the end.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import {
  ApisApi,
  CoreV1Api,
  CustomObjectsApi,
  type KubernetesObject,
  KubernetesObjectApi,
} from "@kubernetes/client-node";
import type { SettingsInput } from "../../../components/schema.ts";
import type { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { secretForms } from "./secretValues.ts";

export interface SecretSearchResult {
  /** The Secrets and keys whose values were searched for. */
  readonly secrets: readonly string[];
  /** The names of the places that were searched. */
  readonly places: readonly string[];
  /** The place, the Secret and the key of each value that was found. */
  readonly found: readonly string[];
}

/** The kinds that are not searched: the Secrets themselves, and CRDs, which contain no state of the stack. */
const NOT_SEARCHED = ["Secret", "CustomResourceDefinition"];
/** The places that must have been searched in every platform. */
const ALWAYS = [
  ...["StatefulSet kafka", "ConfigMap kafka-config", "Pod kafka-0", "Service kafka", "log of kafka-0 kafka", "events"],
  ...["result of preview", "result of up", "result of destroy"],
].map((name) => new RegExp(`^${name}$`));
/** More such places, whose names are partly generated: an event, Job logs, the engine's state and a process. */
const MADE_UP = [
  /^Event kafka-0\./,
  /^log of \S*topics\S* /,
  /^log of kafka-verify-\S+ /,
  /\/stacks\/.*\.json$/,
  /^process \d+ environ$/,
];
/** The grace period in seconds for pods while the stack is destroyed. It is short, because no clients remain. */
const LAST_WORDS = 10;

export class SecretSearch {
  readonly #platform: PlatformUnderTest;
  /** Maps each form of a value to its Secrets and keys. A password is in both its user's and the agent's Secret. */
  readonly #forms = new Map<string, Set<string>>();
  /** Maps each place to the distinct texts that were seen there. */
  readonly #seen = new Map<string, Set<string>>();
  #kinds: readonly Kind[] | undefined;

  constructor(platform: PlatformUnderTest) {
    this.#platform = platform;
  }

  /** Collects the current secret values and the currently visible texts. */
  async look(): Promise<void> {
    await this.#learn();
    for (const [place, text] of [...(await this.#objects()), ...(await this.#logs()), ...processes()]) {
      this.#take(place, text);
    }
  }

  /** Deploys a change, and collects data afterwards. It also does so before, because a rolling restart deletes logs. */
  async up(change: SettingsInput = {}): Promise<void> {
    await this.look();
    const result = await this.#platform.up(change);
    this.#take("result of up", JSON.stringify(result));
    await this.look();
  }

  /** Previews a change. */
  async preview(change: SettingsInput): Promise<void> {
    const result = await this.#platform.preview(change);
    this.#take("result of preview", JSON.stringify(result));
  }

  /** Destroys the stack and keeps collecting data meanwhile, because the pods' last log lines disappear with them. */
  async destroy(): Promise<void> {
    const { core } = this.#platform.pods;
    const { namespace } = this.#platform.stack;
    await this.look();
    let going = true;
    const watch = async () => {
      while (going) {
        const { items } = await core.listNamespacedPod({ namespace });
        if (items.some(({ metadata }) => metadata?.deletionTimestamp !== undefined)) {
          await core
            .deleteCollectionNamespacedPod({ namespace, gracePeriodSeconds: LAST_WORDS })
            .catch(() => undefined);
        }
        await this.look().catch(() => undefined);
        await sleep(500);
      }
    };
    const watching = watch();
    const result = await this.#platform.destroy().finally(() => {
      going = false;
    });
    await watching;
    this.#take("result of destroy", JSON.stringify(result));
  }

  /**
   * Asserts that no secret value was visible.
   * @param of the Secrets and keys that must have been searched for
   * @param at the places that must have been searched
   */
  assertHidden({ of, at }: { readonly of: readonly RegExp[]; readonly at: readonly RegExp[] }): void {
    const { secrets, places, found } = this.report();
    assert.deepEqual(found, []);
    for (const [wanted, there] of [[of, secrets] as const, [[...ALWAYS, ...MADE_UP, ...at], places] as const]) {
      for (const one of wanted)
        assert.ok(
          there.some((name) => one.test(name)),
          `${String(one)} of ${there.join(", ")}`,
        );
    }
  }

  /** Searches all collected texts, including the engine's state and its history, and returns the findings. */
  report(): SecretSearchResult {
    for (const [path, text] of Object.entries(this.#platform.stack.state())) this.#take(path, text);
    this.#take("events", JSON.stringify(this.#platform.events));
    const found = [...this.#seen].flatMap(([place, texts]) =>
      [...this.#forms]
        .filter(([form]) => [...texts].some((text) => text.includes(form)))
        .map(([, of]) => `${place}: ${[...of].join(", ")}`),
    );
    const secrets = [...new Set([...this.#forms.values()].flatMap((of) => [...of]))].sort();
    return { secrets, places: [...this.#seen.keys()], found: [...new Set(found)].sort() };
  }

  #take(place: string, text: string): void {
    const before = this.#seen.get(place) ?? new Set();
    // A log that has grown includes its earlier text, so that text is dropped.
    for (const earlier of before) if (text.startsWith(earlier)) before.delete(earlier);
    this.#seen.set(place, before.add(text));
  }

  get #namespaces(): readonly string[] {
    return [this.#platform.stack.namespace, this.#platform.clientNamespace];
  }

  async #learn(): Promise<void> {
    const { core } = this.#platform.pods;
    for (const namespace of this.#namespaces) {
      const { items } = await core.listNamespacedSecret({ namespace });
      for (const [form, secret] of items.flatMap(secretForms)) {
        this.#forms.set(form, (this.#forms.get(form) ?? new Set()).add(secret));
      }
    }
  }

  /** Returns the objects of every searched kind, including cert-manager's kinds. */
  async #objects(): Promise<[place: string, text: string][]> {
    const { kubeconfig } = this.#platform.stack;
    const api = KubernetesObjectApi.makeApiClient(kubeconfig);
    this.#kinds ??= await kindsOf(kubeconfig);
    const lists = this.#kinds.flatMap(({ apiVersion, kind, namespaced }) =>
      (namespaced ? this.#namespaces : [undefined]).map(async (namespace) => {
        const { items } = await api.list<KubernetesObject>(apiVersion, kind, namespace);
        return items.map((item): [string, string] => [`${kind} ${item.metadata?.name ?? ""}`, JSON.stringify(item)]);
      }),
    );
    return (await Promise.all(lists)).flat();
  }

  /** Returns the logs of all containers, including those of Jobs and the previous logs of restarted containers. */
  async #logs(): Promise<[place: string, text: string][]> {
    const { core } = this.#platform.pods;
    const { namespace } = this.#platform.stack;
    const { items } = await core.listNamespacedPod({ namespace });
    const reads = items.flatMap(({ metadata, spec }) =>
      [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].flatMap((container) =>
        [false, true].map(async (previous): Promise<[string, string]> => {
          const [name, of] = [metadata?.name ?? "", container.name];
          const text = await core
            .readNamespacedPodLog({ namespace, name, container: of, previous })
            // A container has no log before it starts, and no previous log unless it was restarted.
            .catch(() => "");
          return [`log of ${name} ${of}${previous ? " before" : ""}`, text];
        }),
      ),
    );
    return (await Promise.all(reads)).filter(([, text]) => text !== "");
  }
}

interface Kind {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/** Returns every kind that the API server can list, in one version each. */
async function kindsOf(kubeconfig: PlatformUnderTest["stack"]["kubeconfig"]): Promise<Kind[]> {
  const { groups } = await kubeconfig.makeApiClient(ApisApi).getAPIVersions();
  const versions = groups.flatMap(({ preferredVersion }) => preferredVersion?.groupVersion ?? []);
  const custom = kubeconfig.makeApiClient(CustomObjectsApi);
  const core = await kubeconfig.makeApiClient(CoreV1Api).getAPIResources();
  const lists = await Promise.all(
    versions.map(async (apiVersion) => {
      const [group = "", version = ""] = apiVersion.split("/");
      return { apiVersion, resources: (await custom.getAPIResources({ group, version })).resources };
    }),
  );
  return [{ apiVersion: "v1", resources: core.resources }, ...lists].flatMap(({ apiVersion, resources }) =>
    resources
      .filter(({ name, verbs, kind }) => verbs.includes("list") && !name.includes("/") && !NOT_SEARCHED.includes(kind))
      .map(({ kind, namespaced }) => ({ apiVersion, kind, namespaced })),
  );
}

/** Returns the arguments and the environment of every other process on this machine, where the pods run. */
function processes(): [place: string, text: string][] {
  const ids = readdirSync("/proc").filter((entry) => /^\d+$/.test(entry) && Number(entry) !== process.pid);
  const read = (path: string) => {
    try {
      return readFileSync(path, "latin1");
    } catch {
      return "";
    }
  };
  return ids.flatMap((id) =>
    ["cmdline", "environ"].map((file): [string, string] => [`process ${id} ${file}`, read(`/proc/${id}/${file}`)]),
  );
}
