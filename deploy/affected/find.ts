/**
 * Finds out who is affected by a plan. The modules that contact the cluster are loaded only for a change that needs
 * them, so other previews never pay for the Kafka client.
 */
import { isDeepStrictEqual } from "node:util";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { getErrorMessage, summarizeList } from "../../kafka/values/messageText.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  toAppliedSettings,
} from "../../stacks/state/appliedSettings.ts";
import { interruptedDeploymentSettings, restoreWithLeftOut } from "../../stacks/state/history.ts";
import { appliedUsers } from "../../stacks/state/rules/rule.ts";
import type { EngineOptions } from "../engine/engine.ts";
import type { AccessChange, RiskyChange, TopicChange } from "./changes.ts";
import { asSentence, type FoundClients, type LookupContext, type LookupResult } from "./lookup.ts";
import type { OwnerLookup } from "./owners.ts";
import type { Affected, AffectedClient } from "./result.ts";
import type { PlannedSettings } from "./settingsRecorder.ts";

const DEFAULT_TIMEOUT_SECONDS = 10;

export interface AffectedOptions extends EngineOptions {
  /**
   * How long a preview may take for each lookup in Kafka. Defaults to 10, and to 5 for `destroy`. With 0 it does not
   * contact the brokers, and reports their clients as unchecked.
   */
  readonly lookupSeconds?: number | undefined;
  readonly signal?: AbortSignal;
}

export const lookupTimeoutMs = ({ lookupSeconds = DEFAULT_TIMEOUT_SECONDS }: AffectedOptions): number =>
  Math.ceil(lookupSeconds * 1000);

type Lookup = (changes: readonly RiskyChange[], context: LookupContext) => Promise<LookupResult>;

interface LookupDefinition {
  readonly kinds: readonly RiskyChange["kind"][];
  /** What is unknown if the lookup fails. */
  readonly subject: string;
  readonly load: () => Promise<Lookup>;
}

const LOOKUPS: readonly LookupDefinition[] = [
  {
    kinds: ["topic-deleted", "topic-recreated", "retention"],
    subject: "Consumer groups",
    load: async () => {
      const { lookUpGroups } = await import("./groups.ts");
      return (changes, context) => lookUpGroups(changes as readonly TopicChange[], context);
    },
  },
  { kinds: ["access"], subject: "The users' groups", load: async () => (await import("./users.ts")).lookUpUserGroups },
  {
    kinds: ["listener"],
    subject: "Connections",
    load: async () => (await import("./listeners.ts")).lookUpListenerClients,
  },
  { kinds: ["upgrade"], subject: "Old clients", load: async () => (await import("./oldClients.ts")).lookUpOldClients },
];

/**
 * Returns undefined if no change of the plan can affect a client. It never fails and changes nothing. Whatever it could
 * not find out is reported in the result.
 */
export async function findAffected(
  stack: string,
  settings: PlannedSettings | undefined,
  options: AffectedOptions = {},
): Promise<Affected | undefined> {
  const begin = Date.now();
  // The program has already reported stored settings that are unreadable.
  const compared = settings && (await compareSettings(settings).catch(() => undefined));
  if (compared === undefined || compared.changes.length === 0) return undefined;
  const { changes, running, planned, ownerOf } = compared;
  const results = await Promise.all(
    LOOKUPS.map(async ({ kinds, subject, load }): Promise<LookupResult> => {
      const own = changes.filter(({ kind }) => kinds.includes(kind));
      if (own.length === 0) return { found: new Map(), notes: [] };
      try {
        const timeoutMs = lookupTimeoutMs(options);
        if (timeoutMs <= 0) throw new Error("The lookup is switched off.");
        const [lookUp, access] = await Promise.all([load(), resolveAccess(stack, running, options)]);
        const command = (name: string, ...args: string[]): string =>
          commandLine([name, stack, ...args, ...(options.target ? [options.target] : [])].join(" "));
        const context = { stack: { access, settings: running }, running, planned, ownerOf, timeoutMs, command };
        return await withDeadline(timeoutMs, options.signal, (signal) => lookUp(own, { ...context, signal }));
      } catch (error) {
        return { found: new Map(), notes: [`${subject} could not be checked. ${asSentence(getErrorMessage(error))}`] };
      }
    }),
  );
  const found = new Map(results.flatMap((result) => [...result.found]));
  const clientsOf = (change: RiskyChange): FoundClients => {
    const { clients, isComplete } = found.get(change) ?? { clients: [], isComplete: false };
    // The settings are enough to name the user's team, even if the cluster does not answer.
    const user = change.kind === "access" ? [describeUser(change, running, ownerOf)] : [];
    return { clients: [...user, ...clients], isComplete };
  };
  return {
    changes: changes.map((change) => ({
      kind: change.kind,
      subject: change.subject,
      title: change.title,
      ...clientsOf(change),
    })),
    notes: [...new Set(results.flatMap(({ notes }) => notes))],
    checkedAt: new Date(begin).toISOString(),
    seconds: Math.round((Date.now() - begin) / 100) / 10,
  };
}

const settingsHistory = ({ previous }: PlannedSettings): AppliedSettingsByPath[] => [
  previous.applied,
  ...interruptedDeploymentSettings(previous),
];

/** `earlier` contains the running settings, followed by those of interrupted deployments. */
export function restorePlannedSettings(
  settings: PlannedSettings,
): Record<"running" | "planned", AppliedSettings> & { earlier: AppliedSettings[] } {
  const planned = toAppliedSettings(settings.next);
  const earlier = settingsHistory(settings)
    .map((values) => restoreWithLeftOut(values, settings.previous, planned))
    .filter((restored): restored is AppliedSettings => !(restored instanceof Error));
  return { earlier, running: earlier[0] ?? planned, planned };
}

async function compareSettings(settings: PlannedSettings) {
  if (settingsHistory(settings).every((values) => isDeepStrictEqual(values, settings.next))) return undefined;
  const { earlier, running, planned } = restorePlannedSettings(settings);
  const [{ findRiskyChanges }, { createOwnerLookup }] = await Promise.all([
    import("./changes.ts"),
    import("./owners.ts"),
  ]);
  return {
    changes: findRiskyChanges(earlier, planned),
    running,
    planned,
    ownerOf: createOwnerLookup(running, planned),
  };
}

/** The plan's section on revoked access lists what the user loses, so this shows where its clients may run. */
function describeUser({ subject: user }: AccessChange, running: AppliedSettings, ownerOf: OwnerLookup): AffectedClient {
  const namespaces = appliedUsers(running)[user]?.namespaces ?? [];
  const effect =
    namespaces.length === 0
      ? "its clients' namespace is unknown"
      : `its Secret is in ${namespaces.length === 1 ? "namespace" : "namespaces"} ${summarizeList(namespaces)}`;
  return { kind: "user", name: user, effect, ...ownerOf({ user }) };
}

/** The stored settings do not say which cluster the stack is on, so that comes from the stack file. */
export async function resolveAccess(
  stack: string,
  running: AppliedSettings,
  options: EngineOptions,
): Promise<KubeconfigSource> {
  const { resolveStackAccess } = await import("../cluster/stackAccess.ts");
  const { access, settings } = resolveStackAccess(stack, options);
  // A program of the user's own may keep its settings, and so its cluster, elsewhere.
  if (settings.namespace.name !== running.namespace.name)
    throw new Error(`The stack file does not describe the platform in namespace ${running.namespace.name}.`);
  return access;
}

/** Stops waiting at the deadline, even if `work` ignores its signal. */
export async function withDeadline<T>(
  ms: number,
  outer: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const deadline = new AbortController();
  const signal = AbortSignal.any([deadline.signal, outer ?? []].flat());
  const stopped = new Error("The lookup was interrupted.");
  if (signal.aborted) throw stopped;
  const timer = setTimeout(() => {
    deadline.abort(new Error(`The cluster did not answer within ${formatDuration(ms)}.`));
  }, ms);
  const aborted = new Promise<never>((_resolve, reject) => {
    signal.addEventListener("abort", () => {
      reject(deadline.signal.aborted ? (deadline.signal.reason as Error) : stopped);
    });
  });
  try {
    return await Promise.race([aborted, work(signal)]);
  } finally {
    clearTimeout(timer);
  }
}
