/** Corrects the plan of restarts for what interrupted deployments may have done to the pods. */
import { isTree, valueAt } from "../../components/shared/settings/path.ts";
import { type PodSet, podSets } from "../podSets.ts";
import {
  type AppliedSettings,
  type AppliedValues,
  appliedValues,
  fillInNewSettings,
  settingsOf,
} from "./appliedSettings.ts";
import { interruptedSettings } from "./history.ts";
import { type LastUp, type Place, prefixOf, type State } from "./read.ts";
import { restartCauses, templateDigest } from "./restartCauses.ts";
import { type PodChange, podChanges } from "./restartPlan.ts";

/** The pod template of each StatefulSet whose pods all had that template when Pulumi last saw it, by the name of the StatefulSet. */
export type RolledOut = Readonly<Record<string, unknown>>;

export function rolledOutTemplates({ resources }: State, { name, urnStart }: Place): RolledOut {
  const sets = Object.entries(resources)
    .filter(([urn]) => urn.startsWith(`${urnStart}kafka:index:`) && urn.includes(`:StatefulSet::${prefixOf(name)}`))
    .map(
      ([, { outputs = {} }]) =>
        (path: string) =>
          valueAt(outputs, path.split(".")),
    );
  const rolledOut = sets.filter(
    (at) =>
      at("status.observedGeneration") === at("metadata.generation") &&
      at("status.updatedReplicas") === at("spec.replicas"),
  );
  return Object.fromEntries(rolledOut.map((at) => [String(at("metadata.name")), at("spec.template")]));
}

/** Whether `found` has the values of `after` wherever `before` differs. The rest is not compared, because the API server adds defaults. */
function hasChange(found: unknown, before: unknown, after: unknown): boolean {
  const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
    isTree(value) || Array.isArray(value);
  if (!isNested(after)) return before === after || found === after;
  const [foundBelow, beforeBelow] = [isNested(found) ? found : {}, isNested(before) ? before : {}];
  return Object.keys({ ...beforeBelow, ...after }).every((key) =>
    hasChange(foundBelow[key], beforeBelow[key], after[key]),
  );
}

/** A template that an interrupted deployment was rolling out. Earlier releases recorded its digest, but not its settings. */
interface Attempt {
  readonly digest: string;
  readonly values?: AppliedValues;
}

function attemptsAt({ role, name }: PodSet, last: LastUp, next: AppliedSettings): Attempt[] {
  const { record, stepsFinished } = last;
  if (record === undefined || record.number === stepsFinished) return [];
  const known = interruptedSettings(last).flatMap((stated) => {
    const values = fillInNewSettings(stated, next);
    const digest = templateDigest(values, role);
    return digest === undefined ? [] : [{ digest, values }];
  });
  const recorded = record.pods?.find((line) => line.startsWith(`${name} × `))?.split(": ")[1];
  return recorded === undefined || known.some(({ digest }) => digest === recorded)
    ? known
    : [...known, { digest: recorded }];
}

/** {@link podChanges} from the settings that were applied last, and from those of the interrupted deployments since then. */
export function podChangesSince(
  last: LastUp,
  applied: AppliedValues,
  next: AppliedSettings,
  rolledOut: RolledOut = {},
): PodChange[] {
  const before = podSets(settingsOf(fillInNewSettings(applied, next)));
  return podChanges(applied, next, last.podTemplates).map((change): PodChange => {
    const { role, name } = change;
    const [old, set] = [before, podSets(next)].map((sets) => sets.find((one) => one.role === role));
    if (!old || !set) return change;
    const running = last.podTemplates?.[name] ?? old.digest;
    const attempts = attemptsAt(set, last, next).filter(({ digest }) => digest !== running);
    const others = attempts.filter(({ digest }) => digest !== set.digest);
    if (change.restart) {
      if (others.length === attempts.length) return change;
      const isDone =
        others.length === 0 && running === old.digest && hasChange(rolledOut[name], old.template, set.template);
      return isDone ? { ...change, restart: false, interruption: "done" } : { ...change, interruption: "continued" };
    }
    if (others.length === 0) return change;
    const because = others.flatMap(({ digest, values }) =>
      values
        ? restartCauses(values, appliedValues(next), role)
        : [`the interrupted deployment had another pod template (${digest} → ${set.digest})`],
    );
    return { ...change, restart: true, because: [...new Set(because)], interruption: "undone" };
  });
}
