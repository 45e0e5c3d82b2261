/**
 * Implements the command that reconciles schemas. The schemas are checked first, so that nothing changes if one of them
 * is incompatible. Those that cannot be checked in advance are registered before the others.
 */

import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import {
  type DeclaredSchemas,
  type SchemaDeclaration,
  sortSubjectsByReferences,
  toSchemaDeclarations,
} from "../schemas/declaration.ts";
import { type SchemaObjection, type SchemaRegistryClient, type SchemaRequest, toSchemaObjection } from "./api.ts";

export interface ReconcileSchemasOptions {
  /** The declared schemas, keyed by subject. */
  readonly declared: DeclaredSchemas;
  /** If true, the command only reports differences. */
  readonly check: boolean;
  /** Whether only the platform registers schemas. If so, schemas that others have registered count as drift. */
  readonly alone: boolean;
  readonly deadline: number;
  /** Called once if any schema was registered. */
  readonly registered?: () => Promise<void>;
}

/** A declared schema that is not registered yet. */
interface MissingSchema {
  readonly subject: string;
  readonly declaration: SchemaDeclaration;
  /** The subject's newest version, or undefined for a new subject. */
  readonly newest: number | undefined;
  /** The referenced subjects that get a new version first. Until then, the schema cannot be checked exactly. */
  readonly waitsFor: readonly string[];
}

interface Comparison {
  /** In the order in which they must be registered. */
  readonly missing: readonly MissingSchema[];
  readonly drift: readonly string[];
  readonly refusals: readonly string[];
  /** The version of each declared schema. A missing schema has its subject's newest version until it is registered. */
  readonly versions: Map<string, number>;
}

type Retrying = <T>(what: string, request: () => Promise<T>) => Promise<T>;

export async function reconcileSchemas(
  api: SchemaRegistryClient,
  options: ReconcileSchemasOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  const retrying: Retrying = (what, request) => retryUntilDeadline(what, retry, request);
  const comparison = await compareWithRegistry(api, options, retrying);
  const { missing, drift, refusals } = comparison;
  const report = { missing: missing.map(({ subject }) => subject), drift };
  const refuse = (reasons: readonly string[]): AgentExitCode => {
    for (const reason of reasons) out.error(`refused: ${reason}`);
    out.document({ outcome: "refused", ...report });
    return AGENT_EXIT_CODES.refused;
  };

  if (refusals.length > 0) return refuse(refusals);
  const print = options.check ? out.error : out.line;
  for (const line of drift) print(`drift: ${line}`);
  if (options.check) {
    for (const { subject } of missing) out.error(`drift: ${subject}: the declared schema is not registered`);
    const differs = missing.length + drift.length > 0;
    out.document({ outcome: differs ? "drift" : "done", ...report });
    return differs ? AGENT_EXIT_CODES.drift : AGENT_EXIT_CODES.ok;
  }
  const refusal = await registerMissing(api, comparison, retrying, out, options.registered);
  if (refusal !== undefined) return refuse([refusal]);
  out.line(`${Object.keys(options.declared).length} schemas are registered`);
  out.document({ outcome: "done", ...report });
  return AGENT_EXIT_CODES.ok;
}

async function compareWithRegistry(
  api: SchemaRegistryClient,
  { declared, alone }: ReconcileSchemasOptions,
  retrying: Retrying,
): Promise<Comparison> {
  const declarations = toSchemaDeclarations(declared);
  const { sorted, blocked } = sortSubjectsByReferences(declarations);
  const known = new Set(await retrying("the schema registry", () => api.subjects()));
  const missing = new Map<string, MissingSchema>();
  const versions = new Map<string, number>();
  const unchecked = new Set<string>();
  const drift: string[] = [];
  const refusals = blocked.map((subject) => `${subject}: its references form a cycle`);
  for (const subject of sorted) {
    const declaration = declarations.get(subject);
    if (declaration === undefined) continue;
    const request = toRequest(declaration, versions);
    const waitsFor = declaration.references.map((reference) => reference.subject).filter((other) => missing.has(other));
    const newest = known.has(subject) ? await retrying(subject, () => api.newestSchema(subject)) : undefined;
    const schema = { subject, declaration, newest: newest?.version, waitsFor };
    if (newest === undefined) {
      missing.set(subject, schema);
      continue;
    }
    if (newest.schemaType !== request.schemaType) {
      missing.set(subject, schema);
      refusals.push(
        `${subject}: the declared schema is ${request.schemaType}, but version ${newest.version} is ${newest.schemaType}; declare it under a new subject`,
      );
      continue;
    }
    const version = waitsFor.length > 0 ? undefined : await retrying(subject, () => api.versionOf(subject, request));
    versions.set(subject, version ?? newest.version);
    if (version !== undefined) {
      if (version < newest.version)
        drift.push(`${subject}: the newest version is ${newest.version}, the declared schema is version ${version}`);
      continue;
    }
    missing.set(subject, schema);
    if (waitsFor.length > 0 || !api.canCheck(request)) unchecked.add(subject);
    if (!api.canCheck(request)) continue;
    const objection = await retrying(subject, () => api.findObjection(subject, request));
    // A schema that needs the new version of a reference cannot be loaded yet, so only its registration can tell.
    if (objection && (objection.isIncompatible || waitsFor.length === 0))
      refusals.push(formatRefusal(schema, objection));
  }
  const others = [...known].filter((subject) => !declarations.has(subject)).sort();
  if (alone) drift.push(...others.map((subject) => `${subject}: not declared, left alone`));
  // A late refusal must leave as little as possible. A new subject is not checked either, but is less likely to be refused.
  const newSubjects = sorted.filter((subject) => !known.has(subject));
  return {
    missing: moveToFront(moveToFront([...missing.values()], newSubjects), unchecked),
    drift,
    refusals,
    versions,
  };
}

/** Moves some subjects to the front, together with the subjects that they refer to. */
function moveToFront(missing: readonly MissingSchema[], subjects: Iterable<string>): MissingSchema[] {
  const first = new Set(subjects);
  for (const { subject, waitsFor } of missing.toReversed())
    if (first.has(subject)) for (const other of waitsFor) first.add(other);
  return missing.toSorted((a, b) => Number(first.has(b.subject)) - Number(first.has(a.subject)));
}

/** Returns the reason if the registry refuses a schema that could not be checked in advance. */
async function registerMissing(
  api: SchemaRegistryClient,
  { missing, versions }: Comparison,
  retrying: Retrying,
  out: Reporter,
  afterRegistration: ReconcileSchemasOptions["registered"],
): Promise<string | undefined> {
  const referenced = new Set(missing.flatMap(({ waitsFor }) => waitsFor));
  const registered: string[] = [];
  try {
    for (const schema of missing) {
      const { subject, declaration } = schema;
      const request = toRequest(declaration, versions);
      let id: number;
      try {
        id = await retrying(`the schema of ${subject}`, () => api.register(subject, request));
      } catch (error) {
        const objection = toSchemaObjection(error);
        if (objection === undefined) throw error;
        const done =
          registered.length === 0 ? "nothing was registered" : `already registered: ${registered.join(", ")}`;
        return `${formatRefusal({ ...schema, waitsFor: [] }, objection)}; ${done}`;
      }
      registered.push(subject);
      out.line(`registered ${subject}: id ${id}`);
      if (!referenced.has(subject)) continue;
      const version = await retrying(`the new version of ${subject}`, async () => {
        const found = await api.versionOf(subject, request);
        if (found === undefined) throw new TransientError(`the registry does not list the new version of ${subject}`);
        return found;
      });
      versions.set(subject, version);
    }
    return undefined;
  } finally {
    // Producers may use the new ids even if a later schema fails.
    if (registered.length > 0) await afterRegistration?.();
  }
}

/** A reference to a subject that has no version yet is left out. */
function toRequest(
  { format, schema, references }: SchemaDeclaration,
  versions: ReadonlyMap<string, number>,
): SchemaRequest {
  return {
    schema,
    schemaType: format.toUpperCase(),
    references: references.flatMap(({ name, subject }) => {
      const version = versions.get(subject);
      return version === undefined ? [] : [{ name, subject, version }];
    }),
  };
}

function formatRefusal(
  { subject, newest, waitsFor }: MissingSchema,
  { isIncompatible, reason }: SchemaObjection,
): string {
  if (newest === undefined) return `${subject}: the registry rejects the declared schema: ${reason}`;
  const versions = `the registered versions, up to version ${newest}${reason === "" ? "" : `: ${reason}`}`;
  if (!isIncompatible)
    return `${subject}: the registry cannot compare the declared schema with ${versions}; if you removed a reference that those versions use, list it again`;
  const hint =
    waitsFor.length === 0
      ? ""
      : `; if it is only compatible with the new ${waitsFor.join(" and ")}, deploy that change first`;
  return `${subject}: the declared schema is incompatible with ${versions}${hint}`;
}
