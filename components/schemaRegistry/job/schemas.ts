/**
 * Implements the command that makes each declared schema the newest version of its subject. The schemas are checked
 * first, so that nothing changes if one of them is incompatible. Those that cannot be checked in advance are registered
 * before the others.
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
import { compareLevels, formatLevel, type LevelComparison, type Retrying, setLevels } from "./subjectLevels.ts";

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

/** A declared schema that is not the newest version of its subject yet. */
interface MissingSchema {
  readonly subject: string;
  readonly declaration: SchemaDeclaration;
  /** The subject's newest version, or undefined for a new subject. */
  readonly newest: number | undefined;
  /** The referenced subjects that get a new version first. Until then, the schema cannot be checked exactly. */
  readonly waitsFor: readonly string[];
  /** The earlier version that the stack file goes back to. */
  readonly repeats?: number | undefined;
}

interface ComparisonInput extends Pick<ReconcileSchemasOptions, "alone"> {
  readonly declarations: ReadonlyMap<string, SchemaDeclaration>;
  /** The subjects in the registry. */
  readonly known: ReadonlySet<string>;
}

interface Comparison {
  /** In the order in which they must be registered. */
  readonly missing: readonly MissingSchema[];
  readonly drift: readonly string[];
  readonly refusals: readonly string[];
  /** The version of each declared schema. A missing schema has its subject's newest version until it is registered. */
  readonly versions: Map<string, number>;
}

export async function reconcileSchemas(
  api: SchemaRegistryClient,
  options: ReconcileSchemasOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  const retrying: Retrying = (what, request) => retryUntilDeadline(what, retry, request);
  const declarations = toSchemaDeclarations(options.declared);
  const known = new Set(await retrying("the schema registry", () => api.subjects()));
  const existing = [...declarations].filter(([subject]) => known.has(subject));
  const levels = await compareLevels(api, existing, retrying);
  // The registry checks a schema at the subject's current level, so the declared level must be set first.
  const changes = options.check ? [] : levels.changes;
  let code: AgentExitCode | undefined;
  try {
    await setLevels(api, changes, "to", retrying);
    const comparison = await compareWithRegistry(api, { declarations, known, alone: options.alone }, retrying);
    code = await applyComparison(api, { comparison, levels, retrying }, options, out);
    return code;
  } finally {
    // If the stack file were reverted after a failure, a lowered level would stay, because it is no longer declared.
    if (code !== AGENT_EXIT_CODES.ok) await setLevels(api, changes, "from", retrying);
  }
}

interface Findings {
  readonly comparison: Comparison;
  readonly levels: LevelComparison;
  readonly retrying: Retrying;
}

/** Reports the differences, and registers the missing schemas unless the command only checks. */
async function applyComparison(
  api: SchemaRegistryClient,
  { comparison, levels, retrying }: Findings,
  options: ReconcileSchemasOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const { missing, refusals } = comparison;
  const levelDrift = [
    ...(options.check ? levels.changes : [])
      .filter(({ to }) => to !== undefined)
      .map(({ subject, from, to }) => `${subject}: its compatibility is ${formatLevel(from)}, expected ${to}`),
    ...(options.alone ? levels.undeclared : []).map(
      ({ subject, from }) => `${subject}: its compatibility ${from} is not declared, left alone`,
    ),
  ];
  const drift = [...comparison.drift, ...levelDrift];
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
    for (const { subject } of missing) out.error(`drift: ${subject}: the declared schema is not the newest version`);
    const differs = missing.length + drift.length > 0;
    out.document({ outcome: differs ? "drift" : "done", ...report });
    return differs ? AGENT_EXIT_CODES.drift : AGENT_EXIT_CODES.ok;
  }
  const refusal = await registerMissing(api, comparison, retrying, out, options.registered);
  if (refusal !== undefined) return refuse([refusal]);
  for (const { subject, to } of levels.changes) out.line(`set the compatibility of ${subject} to ${formatLevel(to)}`);
  out.line(`${Object.keys(options.declared).length} schemas are registered`);
  out.document({ outcome: "done", ...report });
  return AGENT_EXIT_CODES.ok;
}

async function compareWithRegistry(
  api: SchemaRegistryClient,
  { declarations, known, alone }: ComparisonInput,
  retrying: Retrying,
): Promise<Comparison> {
  const { sorted, blocked } = sortSubjectsByReferences(declarations);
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
    const version =
      waitsFor.length > 0 ? undefined : await retrying(subject, () => api.exactVersionOf(subject, request));
    const repeats = version !== undefined && version < newest.version ? version : undefined;
    // An application may have registered the newer version, and its producers must not get an older schema.
    if (repeats !== undefined && !alone) {
      versions.set(subject, repeats);
      drift.push(
        `${subject}: the declared schema is version ${repeats}, and version ${newest.version} stays the newest, because applications may register; to go back, ${deletionAdvice(subject, repeats)}`,
      );
      continue;
    }
    versions.set(subject, newest.version);
    if (version === newest.version) continue;
    missing.set(subject, { ...schema, repeats });
    if (repeats !== undefined && !api.canRepeatVersions) {
      refusals.push(
        `${subject}: the declared schema is version ${repeats}, which the registry cannot make the newest again; declare version ${newest.version}, or ${deletionAdvice(subject, repeats)}`,
      );
      continue;
    }
    if (waitsFor.length > 0 || !api.canCheck(request)) unchecked.add(subject);
    if (!api.canCheck(request)) continue;
    const objection = await retrying(subject, () => api.findObjection(subject, request));
    // A schema that needs the new version of a reference cannot be loaded yet, so only its registration can tell.
    if (objection && (objection.isIncompatible || waitsFor.length === 0))
      refusals.push(formatRefusal({ ...schema, repeats }, objection));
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
        id = await retrying(`the schema of ${subject}`, () => api.addVersion(subject, request));
      } catch (error) {
        const objection = toSchemaObjection(error);
        if (objection === undefined) throw error;
        const done =
          registered.length === 0 ? "nothing was registered" : `already registered: ${registered.join(", ")}`;
        return `${formatRefusal({ ...schema, waitsFor: [] }, objection)}; ${done}`;
      }
      registered.push(subject);
      out.line(`registered ${subject}: id ${id}`);
      // Apicurio stores a level only for a subject that exists.
      if (schema.newest === undefined && declaration.compatibility !== undefined)
        await setLevels(api, [{ subject, from: undefined, to: declaration.compatibility }], "to", retrying);
      if (!referenced.has(subject)) continue;
      const version = await retrying(`the new version of ${subject}`, async () => {
        const found = await api.versionOf(subject, request);
        if (found === undefined || found <= (schema.newest ?? 0))
          throw new TransientError(`the registry does not list the new version of ${subject}`);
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

const deletionAdvice = (subject: string, version: number): string =>
  `delete the versions of ${subject} after version ${version}, as docs/schema-registry.md#go-back-to-an-earlier-version shows`;

function formatRefusal(
  { subject, newest, waitsFor, repeats }: MissingSchema,
  { isIncompatible, reason }: SchemaObjection,
): string {
  if (newest === undefined) return `${subject}: the registry rejects the declared schema: ${reason}`;
  const versions = `the registered versions, up to version ${newest}${reason === "" ? "" : `: ${reason}`}`;
  if (!isIncompatible)
    return `${subject}: the registry cannot compare the declared schema with ${versions}; if you removed a reference that those versions use, list it again`;
  if (repeats !== undefined)
    return `${subject}: the declared schema goes back to version ${repeats}, which is incompatible with ${versions}; declare version ${newest}, or give the subject compatibility: NONE until it is deployed`;
  const hint =
    waitsFor.length === 0
      ? ""
      : `; if it is only compatible with the new ${waitsFor.join(" and ")}, deploy that change first`;
  return `${subject}: the declared schema is incompatible with ${versions}${hint}`;
}
