/**
 * Compares a stack's objects with those that a new stack with the same file would create. The new stack is only
 * previewed, in an empty cluster. Its objects are then applied to the running ones as a dry run, so that the API server
 * fills in its defaults, and removes the fields that the new stack lacks.
 */
import { getAtPath, isJsonObject, type TreeEdit } from "../../../../components/shared/settings/path.ts";
import { type ApiClient, type Manifest, manifestPath } from "../../clouds/apiClient.ts";
import { sharedCloud } from "../../clouds/imitatedCloud.ts";
import type { Project } from "../project.ts";
import {
  contentOf,
  type FieldDifference,
  isPartOfPlatform,
  keyOf,
  type LiveObject,
  listDifferences,
  type Snapshot,
} from "./snapshot.ts";

interface PreviewStep {
  readonly op: string;
  readonly newState?: { readonly type: string; readonly inputs?: Manifest };
}

/** How Pulumi prints a value that a preview cannot know, such as the cluster id, and a secret value. */
const HIDDEN_VALUES: readonly unknown[] = ["04da6b54-80e4-46f7-96ec-b56ff0331ba9", "[secret]"];

/** Pods and claims belong to their workloads, and a Job's name depends on what was deployed before. */
const IGNORED_KINDS = ["Pod", "PersistentVolumeClaim", "Job"];

/** The settings of "Defaults that only new stacks get" in docs/upgrading.md. The new stack gets the running stack's values. */
const KEPT_DEFAULTS = [
  "coordination.quorum",
  "podDefaults",
  "namespace.podUser",
  "rackAwareness.strict",
  "repair.enabled",
  ...["controllers", "zookeeper", "ksqldb"].map((section) => `${section}.storage.class`),
];

export class NewStack {
  readonly #project: Project;
  #env: Promise<Record<string, string>> | undefined;

  constructor(project: Project) {
    this.#project = project;
  }

  /** Returns undefined if a new stack cannot have this file, for example in the middle of a migration. */
  async listObjects(log: (text: string) => void): Promise<Manifest[] | undefined> {
    this.#env ??= Promise.all([this.#project.initBackend("new-stack"), sharedCloud()]).then(([backend, cloud]) => ({
      ...backend,
      KUBECONFIG: cloud.kubeconfigPath(),
    }));
    const env = await this.#env;
    const file = this.#project.copyFile(await this.#readKeptDefaults());
    const { code, stdout } = await this.#project.startPulumi(["preview", "--json", "--config-file", file], env).result;
    if (code !== 0) {
      log(`A new stack cannot have this file: ${/error: .*/.exec(stdout)?.[0] ?? stdout}`);
      return undefined;
    }
    return (JSON.parse(stdout) as { steps: PreviewStep[] }).steps.flatMap(({ op, newState }) =>
      op === "create" && newState?.type.startsWith("kubernetes:") && newState.inputs ? newState.inputs : [],
    );
  }

  async #readKeptDefaults(): Promise<TreeEdit[]> {
    const { stdout } = await this.#project.startPulumi(["stack", "output", "appliedShape"]).result;
    const { settings } = this.#project.file;
    return KEPT_DEFAULTS.flatMap((name) => {
      const [path, line] = [name.split("."), stdout.split("\n").find((each) => each.startsWith(`${name} = `))];
      const stored: unknown = JSON.parse(line?.slice(`${name} = `.length) ?? "null");
      // A running quorum without a kind is static.
      const value = stored ?? (name === "coordination.quorum" ? "static" : null);
      return value === null || getAtPath(settings, path) !== undefined ? [] : [{ path, value }];
    });
  }
}

function fillHiddenValues(wanted: unknown, live: unknown): unknown {
  if (HIDDEN_VALUES.includes(wanted)) return live;
  const fill = (value: unknown, key: string | number): unknown =>
    fillHiddenValues(value, Reflect.get(Object(live) as object, key));
  if (Array.isArray(wanted)) return wanted.map(fill);
  if (!isJsonObject(wanted)) return wanted;
  return Object.fromEntries(Object.entries(wanted).map(([key, value]) => [key, fill(value, key)]));
}

async function compareObject(api: ApiClient, wanted: Manifest, live: LiveObject): Promise<FieldDifference[]> {
  const { manager = "trial" } =
    live.metadata.managedFields?.find((entry) => entry.operation === "Apply" && entry.manager.startsWith("pulumi")) ??
    {};
  // The content of a Secret is generated or secret.
  const comparable = live.kind === "Secret" ? { ...wanted, stringData: undefined, data: live.data } : wanted;
  const filled = fillHiddenValues(comparable, live) as Manifest & { spec?: object };
  // Claim templates are immutable, so a stack expands the claims instead.
  const claims = live.spec?.["volumeClaimTemplates"];
  const body = claims === undefined ? filled : { ...filled, spec: { ...filled.spec, volumeClaimTemplates: claims } };
  const path = `${manifestPath(live)}?dryRun=All&force=true&fieldManager=${manager}`;
  try {
    const result = JSON.parse(await api.send("PATCH", path, body, "application/apply-patch+yaml")) as LiveObject;
    return listDifferences(contentOf(live), contentOf(result));
  } catch (error) {
    return [{ at: "an immutable field", values: String(error).slice(0, 500) }];
  }
}

/** For a whole object, `at` is `missing` or `left over`. */
export interface Difference extends FieldDifference {
  /** The object's key. */
  readonly object: string;
}

export async function compareWithNewStack(
  api: ApiClient,
  snapshot: Snapshot,
  objects: readonly Manifest[],
): Promise<Difference[]> {
  const wanted = new Map(
    objects.filter(({ kind }) => !IGNORED_KINDS.includes(kind)).map((object) => [keyOf(object), object]),
  );
  const compared = [...wanted].map(async ([object, manifest]) => {
    const live = snapshot.get(object);
    const fields = live === undefined ? [{ at: "missing" }] : await compareObject(api, manifest, live);
    return fields.map((field) => ({ object, ...field }));
  });
  const leftOver = [...snapshot].filter(
    ([key, object]) =>
      !wanted.has(key) &&
      !IGNORED_KINDS.includes(object.kind) &&
      isPartOfPlatform(object) &&
      object.metadata.managedFields?.some(({ manager }) => manager.startsWith("pulumi")),
  );
  return [...(await Promise.all(compared)).flat(), ...leftOver.map(([object]) => ({ object, at: "left over" }))];
}
