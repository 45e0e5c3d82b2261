/** Plans the changes that make the workers run the declared connectors. */

import {
  type ConnectorSpec,
  MANAGED_CONNECTOR_MARKER_KEY,
  MOVED_GROUPS_CONNECTOR_KEY,
  SWITCHED_OVER_CONNECTOR_KEY,
  SYNC_CONFIGS_KEY,
} from "../config/connector.ts";
import { withMovedGroupsExcluded } from "../config/patternLists.ts";
import type { ConnectorInfo } from "./rest.ts";

export type ConnectorChange =
  | {
      readonly kind: "create";
      readonly name: string;
      readonly config: Readonly<Record<string, string>>;
      /** The connector's initial state. */
      readonly state: "running" | "paused" | "stopped";
    }
  | { readonly kind: "update"; readonly name: string; readonly config: Readonly<Record<string, string>> }
  | { readonly kind: "pause" | "resume" | "stop" | "delete"; readonly name: string };

export interface ConnectorPlan {
  readonly changes: readonly ConnectorChange[];
  /** The connectors that are no longer declared. They still exist, but are stopped. */
  readonly left: readonly string[];
  /** The connectors that someone else created. */
  readonly others: readonly string[];
}

export function planConnectors(
  declared: readonly ConnectorSpec[],
  found: ReadonlyMap<string, ConnectorInfo>,
): ConnectorPlan {
  const changes = declared.flatMap(({ name, state, config }): ConnectorChange[] => {
    const existing = found.get(name);
    if (state === "absent") return existing ? [{ kind: "delete", name }] : [];
    // Keep a switched-over connector stopped, or it would mirror back the records that come from the cluster that
    // clients have moved to.
    const switched = isConnectorSwitchedOver(existing);
    // A switched-over connector runs only to copy late records, and must not overwrite the target's topic configs then.
    const copiesLateRecords =
      switched && existing?.state !== "STOPPED" && existing?.config[SYNC_CONFIGS_KEY] === "false";
    const configWithExclusions = withMovedGroupsExcluded(config, existing?.config[MOVED_GROUPS_CONNECTOR_KEY]);
    const wanted = {
      ...configWithExclusions,
      name,
      [MANAGED_CONNECTOR_MARKER_KEY]: "true",
      ...(switched ? { [SWITCHED_OVER_CONNECTOR_KEY]: "true" } : {}),
      ...(copiesLateRecords ? { [SYNC_CONFIGS_KEY]: "false" } : {}),
    };
    if (existing === undefined) return [{ kind: "create", name, config: wanted, state }];
    const isPaused = /PAUSED|STOPPED/.test(existing.state);
    return [
      // Pause or stop before updating, so that the connector does not run with the new config.
      ...(state === "stopped" && existing.state !== "STOPPED" ? [{ kind: "stop" as const, name }] : []),
      ...(state === "paused" && !isPaused ? [{ kind: "pause" as const, name }] : []),
      ...(isSameConfig(existing.config, wanted) ? [] : [{ kind: "update" as const, name, config: wanted }]),
      ...(state === "running" && isPaused && !switched ? [{ kind: "resume" as const, name }] : []),
      ...(state === "paused" && existing.state === "STOPPED" && !switched ? [{ kind: "pause" as const, name }] : []),
    ];
  });
  const undeclared = [...found].filter(([name]) => !declared.some((connector) => connector.name === name));
  const left = undeclared.filter(([, { config }]) => config[MANAGED_CONNECTOR_MARKER_KEY] === "true");
  const running = left.filter(([, { state }]) => state !== "STOPPED");
  return {
    changes: [...changes, ...running.map(([name]) => ({ kind: "stop" as const, name }))],
    left: left.map(([name]) => name),
    others: undeclared
      .filter(([, { config }]) => config[MANAGED_CONNECTOR_MARKER_KEY] !== "true")
      .map(([name]) => name),
  };
}

/** Returns whether clients have switched away from the cluster that a connector mirrors. */
export const isConnectorSwitchedOver = (found: ConnectorInfo | undefined): boolean =>
  found?.config[SWITCHED_OVER_CONNECTOR_KEY] === "true";

function isSameConfig(a: Readonly<Record<string, string>>, b: Readonly<Record<string, string>>): boolean {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => a[key] === b[key]);
}
