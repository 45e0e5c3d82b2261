/** What has to happen so that the workers run the connectors that are declared. */

import { type Connector, DECLARED, MOVED_GROUPS, SWITCHED } from "../config/connector.ts";
import { leavingMoved } from "../config/patternLists.ts";
import type { ConnectorInfo } from "./rest.ts";

export type ConnectorChange =
  | {
      readonly kind: "create";
      readonly name: string;
      readonly config: Readonly<Record<string, string>>;
      /** What it begins as. */
      readonly state: "running" | "paused";
    }
  | { readonly kind: "update"; readonly name: string; readonly config: Readonly<Record<string, string>> }
  | { readonly kind: "pause" | "resume" | "stop" | "delete"; readonly name: string };

export interface ConnectorPlan {
  readonly changes: readonly ConnectorChange[];
  /** Connectors that were declared once and still exist, stopped. */
  readonly left: readonly string[];
  /** Connectors that somebody else made. */
  readonly others: readonly string[];
}

export function planConnectors(
  declared: readonly Connector[],
  found: ReadonlyMap<string, ConnectorInfo>,
): ConnectorPlan {
  const changes = declared.flatMap(({ name, state, config }): ConnectorChange[] => {
    const there = found.get(name);
    if (state === "absent") return there ? [{ kind: "delete", name }] : [];
    // Running, it would copy records back that come from where clients have changed over to.
    const switched = isSwitched(there);
    const kept = leavingMoved(config, there?.config[MOVED_GROUPS]);
    const wanted = { ...kept, name, [DECLARED]: "true", ...(switched ? { [SWITCHED]: "true" } : {}) };
    if (there === undefined) return [{ kind: "create", name, config: wanted, state }];
    const isPaused = /PAUSED|STOPPED/.test(there.state);
    return [
      // Before its settings change: it is not to run with the new ones.
      ...(state === "paused" && !isPaused ? [{ kind: "pause" as const, name }] : []),
      ...(same(there.config, wanted) ? [] : [{ kind: "update" as const, name, config: wanted }]),
      ...(state === "running" && isPaused && !switched ? [{ kind: "resume" as const, name }] : []),
    ];
  });
  const undeclared = [...found].filter(([name]) => !declared.some((one) => one.name === name));
  const left = undeclared.filter(([, { config }]) => config[DECLARED] === "true");
  const running = left.filter(([, { state }]) => state !== "STOPPED");
  return {
    changes: [...changes, ...running.map(([name]) => ({ kind: "stop" as const, name }))],
    left: left.map(([name]) => name),
    others: undeclared.filter(([, { config }]) => config[DECLARED] !== "true").map(([name]) => name),
  };
}

/** Whether clients have changed over from the cluster that a connector copies. */
export const isSwitched = (found: ConnectorInfo | undefined): boolean => found?.config[SWITCHED] === "true";

function same(one: Readonly<Record<string, string>>, other: Readonly<Record<string, string>>): boolean {
  const keys = Object.keys(one);
  return keys.length === Object.keys(other).length && keys.every((key) => one[key] === other[key]);
}
