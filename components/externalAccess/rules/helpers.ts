/** Helpers for the rules of external access. */
import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import type { SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath, type SettingPathSegment } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import {
  type ExternalListener,
  type ExternalListenersSettingsView,
  listExternalListeners,
} from "../externalListeners.ts";

/** Returns the path of a key of `externalAccess`. */
export const accessPath = (key: string): string => `externalAccess.${key}`;

/** Runs a check only if external access is enabled. */
export const whenEnabled =
  (check: (settings: Settings) => RuleFinding[]): SettingsRule["check"] =>
  (settings) =>
    settings.externalAccess.enabled ? check(settings) : [];

/** Runs a check for `externalAccess` if it is enabled, and for each additional listener behind load balancers. */
export const forEachExternalListener =
  (check: (listener: ExternalListener, settings: Settings) => RuleFinding[]) =>
  (settings: Settings): RuleFinding[] =>
    listExternalListeners(settings).flatMap((listener) => check(listener, settings));

/**
 * Returns the remedy that gives a setting a text. It is an edit of the stack file if `--set` cannot do it, which is the
 * case for an item of a list, and for text that a shell or YAML would not leave as it is.
 */
export function setTextRemedy(path: readonly SettingPathSegment[], text: string): string {
  const canBeSet = /^\w[\w.{}=/-]*$/.test(text) && path.every((segment) => typeof segment === "string");
  return canBeSet ? `set ${formatSettingPath(path)}=${text}` : `write ${JSON.stringify(text)} instead`;
}

/** Keeps one finding for a setting that applies to several Services. */
export const firstPerPath = (findings: readonly RuleFinding[]): RuleFinding[] =>
  [...Map.groupBy(findings, ({ path }) => path).values()].flatMap((group) => group.slice(0, 1));

/** An item of one listener that an earlier listener has too. */
export interface ListenerRepeat<Item> {
  readonly listener: ExternalListener;
  readonly earlier: ExternalListener;
  readonly item: Item;
}

/** Finds the items, such as hosts, that more than one external listener has. `externalAccess` always comes first. */
export function findRepeatsAcrossListeners<Item>(
  settings: Settings,
  itemsOf: (listener: ExternalListener) => readonly Item[],
  identityOf: (item: Item) => string,
): ListenerRepeat<Item>[] {
  const owners = new Map<string, ExternalListener>();
  return listExternalListeners(settings).flatMap((listener) =>
    itemsOf(listener).flatMap((item) => {
      const earlier = owners.get(identityOf(item)) ?? listener;
      owners.set(identityOf(item), earlier);
      return earlier === listener ? [] : [{ listener, earlier, item }];
    }),
  );
}

/** Returns the external listeners, followed by the additional listeners of type `internal`. */
export const listOptionalListeners = (settings: ExternalListenersSettingsView) => [
  ...listExternalListeners(settings),
  ...listAdditionalListeners(settings.listeners).filter(({ type }) => type === "internal"),
];
export type OptionalListener = ReturnType<typeof listOptionalListeners>[number];

/** Pairs each listener with the listener of the same name in other settings, if they have one. */
export const matchListeners = <Listener extends Pick<ExternalListener, "name">>(
  before: readonly Listener[],
  after: readonly Listener[],
): { before: Listener; after: Listener | undefined }[] =>
  before.map((listener) => ({ before: listener, after: after.find(({ name }) => name === listener.name) }));
