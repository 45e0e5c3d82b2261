/**
 * Implements the command that reconciles schemas. All schemas are checked first, so that nothing changes if one of them
 * is incompatible.
 */

import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import type { SchemaRegistryClient } from "./api.ts";

export interface ReconcileSchemasOptions {
  /** The declared schemas, keyed by subject. */
  readonly declared: Readonly<Record<string, string>>;
  /** If true, the command only reports differences. */
  readonly check: boolean;
  /** Whether only the platform registers schemas. If so, schemas that others have registered count as drift. */
  readonly alone: boolean;
  readonly deadline: number;
  /** Called once if any schema was registered. */
  readonly registered?: () => Promise<void>;
}

export async function reconcileSchemas(
  api: SchemaRegistryClient,
  options: ReconcileSchemasOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  const retrying = <T>(what: string, request: () => Promise<T>) => retryUntilDeadline(what, retry, request);
  const declared = Object.entries(options.declared);
  const known = await retrying("the schema registry", () => api.subjects());

  const missing: (readonly [subject: string, schema: string])[] = [];
  const drift: string[] = [];
  let refused = 0;
  for (const [subject, schema] of declared) {
    const newest = known.includes(subject) ? await retrying(subject, () => api.newest(subject)) : undefined;
    const version = newest === undefined ? undefined : await retrying(subject, () => api.versionOf(subject, schema));
    if (version === undefined) {
      missing.push([subject, schema]);
      if (newest === undefined || (await retrying(subject, () => api.fits(subject, schema)))) continue;
      refused += 1;
      out.error(
        `refused: ${subject}: the declared schema is incompatible with the registered versions, up to version ${newest}`,
      );
    } else if (newest !== undefined && version < newest) {
      drift.push(`${subject}: the newest version is ${newest}, the declared schema is version ${version}`);
    }
  }
  const others = known.filter((subject) => !Object.hasOwn(options.declared, subject)).sort();
  if (options.alone) drift.push(...others.map((subject) => `${subject}: not declared, left alone`));
  const report = { missing: missing.map(([subject]) => subject), drift };

  if (refused > 0) {
    out.document({ outcome: "refused", ...report });
    return AGENT_EXIT_CODES.refused;
  }
  const print = options.check ? out.error : out.line;
  for (const line of drift) print(`drift: ${line}`);
  if (options.check) {
    for (const [subject] of missing) out.error(`drift: ${subject}: the declared schema is not registered`);
    const differs = missing.length + drift.length > 0;
    out.document({ outcome: differs ? "drift" : "done", ...report });
    return differs ? AGENT_EXIT_CODES.drift : AGENT_EXIT_CODES.ok;
  }
  for (const [subject, schema] of missing) {
    const id = await retrying(`the schema of ${subject}`, () => api.register(subject, schema));
    out.line(`registered ${subject}: id ${id}`);
  }
  if (missing.length > 0) await options.registered?.();
  out.line(`${declared.length} schemas are registered`);
  out.document({ outcome: "done", ...report });
  return AGENT_EXIT_CODES.ok;
}
