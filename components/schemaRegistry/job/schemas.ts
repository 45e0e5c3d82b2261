/** The role that brings schemas in line: all are compared first, so that one that does not fit leaves every other as it was. */

import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { RegistryApi } from "./api.ts";

export interface SchemasAsked {
  /** Subject → schema. */
  readonly declared: Readonly<Record<string, string>>;
  /** Only say what differs. */
  readonly check: boolean;
  /** Whether nobody else registers schemas: those of others are drift then. */
  readonly alone: boolean;
  readonly deadline: number;
  /** Called once where something was registered. */
  readonly registered?: () => Promise<void>;
}

export async function reconcileSchemas(api: RegistryApi, asked: SchemasAsked, out: Output): Promise<ExitCode> {
  const retry: RetryOptions = { deadline: asked.deadline, say: out.progress };
  const retrying = <T>(what: string, ask: () => Promise<T>) => retryUntil(what, retry, ask);
  const declared = Object.entries(asked.declared);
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
        `refused: ${subject}: the declared schema does not go with those that are registered, up to version ${newest}`,
      );
    } else if (newest !== undefined && version < newest) {
      drift.push(`${subject}: the newest version is ${newest}, the declared schema is version ${version}`);
    }
  }
  const others = known.filter((subject) => !Object.hasOwn(asked.declared, subject)).sort();
  if (asked.alone) drift.push(...others.map((subject) => `${subject}: not declared, left alone`));
  const report = { missing: missing.map(([subject]) => subject), drift };

  if (refused > 0) {
    out.document({ outcome: "refused", ...report });
    return EXIT.refused;
  }
  const tell = asked.check ? out.error : out.line;
  for (const line of drift) tell(`drift: ${line}`);
  if (asked.check) {
    for (const [subject] of missing) out.error(`drift: ${subject}: the declared schema is not registered`);
    const differs = missing.length + drift.length > 0;
    out.document({ outcome: differs ? "drift" : "done", ...report });
    return differs ? EXIT.drift : EXIT.ok;
  }
  for (const [subject, schema] of missing) {
    const id = await retrying(`the schema of ${subject}`, () => api.register(subject, schema));
    out.line(`registered ${subject}: id ${id}`);
  }
  if (missing.length > 0) await asked.registered?.();
  out.line(`${declared.length} schemas are registered`);
  out.document({ outcome: "done", ...report });
  return EXIT.ok;
}
