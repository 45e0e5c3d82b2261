/** Generates changes of the stack file from the settings schema. */
import { isDeepStrictEqual } from "node:util";
import { backupBucket } from "../../../../components/backup/index.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import {
  getAtPath,
  type JsonObject,
  listLeafValues,
  type TreeEdit,
  withEdits,
} from "../../../../components/shared/settings/path.ts";
import { SettingsError } from "../../../../components/shared/settings/problem.ts";
import { stackImages } from "../../../../stacks/images.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { FULL } from "../../generators/everyChange.ts";
import { listSettingEdits, type SettingEdit } from "../../generators/everySetting.ts";
import type { Random } from "./random.ts";
import { BASE_SETTINGS } from "./start.ts";

/** Every setting of the schema, with one entry for each map. */
export const ALL_SETTINGS: readonly SettingEdit[] = listSettingEdits(FULL);

/** Changes that no rule can refuse, but after which the brokers do not run. */
const HARMFUL_EDITS: readonly TreeEdit[] = [
  { path: ["kafka", "jvmOptions"], value: ["-XX:MaxMetaspaceSize=8m"] },
  { path: ["kafka", "config", "ssl.secure.random.implementation"], value: "none" },
  { path: ["kafka", "resources", "requests", "cpu"], value: "64" },
];
const INVALID_VALUES: readonly unknown[] = [-1, 1.5, "", "two words", "10 GB", true, [], [null], { unknown: 1 }];
const LARGE_NUMBER = 100;

/** Makes every address in a value lead to this machine, so that no pod and no command contacts another host. */
const toLocalValue = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value)
      .replaceAll(/example\.com|(?<=\.)test\b/g, (domain) => (domain === "test" ? "localhost" : "example.localhost"))
      .replaceAll("192.0.2.53", "127.0.0.1"),
  );

/** Keeps the load bounded, because a sample that is meant as a port is also a valid number of brokers or partitions. */
const isBounded = (path: readonly string[], value: unknown): boolean =>
  typeof value !== "number" || value <= LARGE_NUMBER || /port|bytes|rate/i.test(path.join());

/** A version number is also a valid host name, which would not lead to this machine. */
const isMisplacedVersion = (path: readonly string[], value: unknown): boolean =>
  /"\d+\.\d+\.\d+"/.test(JSON.stringify(value)) && !/version$/i.test(path.join());

function load(file: JsonObject): Settings | undefined {
  try {
    return loadSettings(file, { today: new Date().toISOString().slice(0, 10) }).settings;
  } catch (error) {
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

const podsContactOthers = ({ backup, tieredStorage, mirrorMaker }: Settings): boolean =>
  backup.enabled ||
  tieredStorage.bucket !== null ||
  (mirrorMaker.enabled && Object.keys(mirrorMaker.clusters).length > 0);

/** Returns whether a stack would select another cluster, or would contact AWS, a chart registry or another Kafka. */
const leavesMachine = (settings: Settings, hasContainers: boolean): boolean =>
  settings.kubernetes.context !== null ||
  settings.kubernetes.kubeconfig !== null ||
  settings.certificates.certManager === "install" ||
  backupBucket.isEnabled(settings) ||
  (hasContainers && podsContactOthers(settings));

/** A file that the rules refuse contacts no host. */
export function staysOnMachine(file: JsonObject, hasContainers: boolean): boolean {
  const settings = load(file);
  return settings === undefined || !leavesMachine(settings, hasContainers);
}

const listImages = (settings: Settings): string[] => stackImages(settings).map(({ image }) => image);

const listNamespaces = ({ namespace, clients, teams }: Settings): string[] => [
  namespace.name,
  ...Object.keys(clients.namespaces),
  ...Object.values(teams?.items ?? {}).flatMap(({ namespaces }) => namespaces),
];

/** The local cluster pulls no image, and its other namespaces belong to other stacks. */
const fitsLocalCluster = (before: Settings, after: Settings): boolean =>
  [listImages, listNamespaces].every((list) => list(after).every((item) => list(before).includes(item)));

export class EditGenerator {
  readonly #random: Random;
  readonly #hasContainers: boolean;
  #position: number;

  /** @param position where in {@link ALL_SETTINGS} to begin, so that a run covers the list without gaps */
  constructor(random: Random, hasContainers: boolean, position: number) {
    this.#random = random;
    this.#hasContainers = hasContainers;
    this.#position = position;
  }

  /** Changes one of the settings that the starting stack spells out. */
  common(file: JsonObject): TreeEdit[] {
    const section = this.#random.weighted({ kafka: 4, topics: 3, users: 3 });
    const settings = listSettingEdits(load(file) ? (file as SettingsInput) : BASE_SETTINGS).filter(
      ({ path }) => path[0] === section && getAtPath(BASE_SETTINGS, path) !== undefined,
    );
    for (const setting of this.#random.shuffle(settings)) {
      const edits = this.#findValidEdits(file, setting, false);
      if (edits.length > 0) return edits;
    }
    return [];
  }

  /** Changes the next settings of the schema. */
  next(file: JsonObject, count: number): TreeEdit[] {
    const edits: TreeEdit[] = [];
    for (let index = 0; index < count; index += 1) {
      const setting = ALL_SETTINGS[this.#position++ % ALL_SETTINGS.length];
      if (setting !== undefined) edits.push(...this.#findValidEdits(withEdits(file, edits), setting, true));
    }
    return edits;
  }

  /** Returns a change that the schema or a rule refuses. */
  invalid(file: JsonObject): TreeEdit[] {
    const { path, values } = this.#random.pick(ALL_SETTINGS.filter((setting) => setting.path[0] !== "kubernetes"));
    const candidates = [...values.map(toLocalValue), ...INVALID_VALUES].map((value) => [{ path, value }]);
    return (
      this.#random.shuffle(candidates).find((edits) => load(withEdits(file, edits)) === undefined) ?? [
        { path: [...path, "unknown"], value: 1 },
      ]
    );
  }

  harmful(): TreeEdit[] {
    // Without containers, only a pod that cannot be scheduled fails. With them, that takes ten minutes.
    return [
      this.#hasContainers ? this.#random.pick(HARMFUL_EDITS.slice(0, -1)) : this.#random.pick(HARMFUL_EDITS.slice(-1)),
    ];
  }

  /**
   * Returns no edits if the settings rules refuse every value. The rules on changes are not asked, so the deployment may
   * still be refused.
   * @param mayAddContext whether to add the other settings that a stack with everything in it has near this one
   */
  #findValidEdits(file: JsonObject, { path, values }: SettingEdit, mayAddContext: boolean): TreeEdit[] {
    const bounded = values.filter(
      (value) =>
        isBounded(path, value) && !isMisplacedVersion(path, value) && !isDeepStrictEqual(value, getAtPath(file, path)),
    );
    // The first values are the options of an enum, or are close to the current value.
    const ordered = this.#random.chance(0.8)
      ? [...this.#random.shuffle(bounded.slice(0, 2)), ...bounded.slice(2)]
      : this.#random.shuffle(bounded);
    const contexts = mayAddContext
      ? [this.#listContext(file, path, 1), this.#listContext(file, path, 3), this.#listContext(file, path, 2), []]
      : [[]];
    const isSwitchedOn = getAtPath(FULL, [path[0] ?? "", "enabled"]) === true;
    const candidates = (isSwitchedOn ? contexts : contexts.toReversed()).flatMap((context) =>
      ordered.slice(0, 6).map((value) => [...context, { path, value: toLocalValue(value) }]),
    );
    const before = load(file);
    return (
      candidates.find((edits) => {
        const after = load(withEdits(file, edits));
        if (after === undefined || leavesMachine(after, this.#hasContainers)) return false;
        return !this.#hasContainers || (before !== undefined && fitsLocalCluster(before, after));
      }) ?? []
    );
  }

  /** Returns the settings of {@link FULL} that the file lacks, below the first `depth` keys of a path. */
  #listContext(file: JsonObject, path: readonly string[], depth: number): TreeEdit[] {
    const parent = path.slice(0, Math.min(depth, path.length - 1));
    if (parent.length === 0 || parent[0] === "maintenance") return [];
    return listLeafValues(getAtPath(FULL, parent) ?? {})
      .map(([rest, value]) => ({ path: [...parent, ...rest], value: toLocalValue(value) }))
      .filter((edit) => edit.path.length > parent.length && getAtPath(file, edit.path) === undefined);
  }
}
