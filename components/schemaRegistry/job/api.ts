/** A client for the parts of Confluent's schema registry API that are needed to register declared schemas. */
import { TransientError } from "../../../kafka/client/retry.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { createRegistryRequester, type RegistryRequester } from "../../shared/runtime/registryRequest.ts";
import type { SchemaRegistryKind } from "../../shared/services.ts";
import { isSameSchema } from "./sameSchema.ts";

/** A schema as the API expects it. */
export interface SchemaRequest {
  readonly schema: string;
  /** `AVRO`, `PROTOBUF` or `JSON`. */
  readonly schemaType: string;
  readonly references: readonly { readonly name: string; readonly subject: string; readonly version: number }[];
}

/** Why a registry would not accept a new version. */
export interface SchemaObjection {
  /** False if the registry could not compare the versions at all. */
  readonly isIncompatible: boolean;
  /** The registry's explanation, which may be empty. */
  readonly reason: string;
}

/** Matches the errors with which a registry rejects a schema. */
const REJECTION = /: (400|409|422) (.*)$/s;
/** Apicurio reports a JSON Schema that it cannot load as an internal error, although a retry cannot help. */
const LOAD_FAILURE =
  /: (500) (.*(?:Unresolved JSON Schema reference|JSON Schema resolution|could not determine version).*)$/s;

/** Returns the objection that a failed request stands for, or undefined if the request failed for another reason. */
export function toSchemaObjection(error: unknown): SchemaObjection | undefined {
  const message = getErrorMessage(error);
  const [, status, reason] = REJECTION.exec(message) ?? LOAD_FAILURE.exec(message) ?? [];
  if (reason === undefined) return undefined;
  const [, differences] = /Incompatible artifact: .* list of diff types: \[(.*)\]/s.exec(reason) ?? [];
  return { isIncompatible: status === "409" || differences !== undefined, reason: differences ?? reason };
}

export class SchemaRegistryClient {
  readonly #request: RegistryRequester;
  readonly #kind: SchemaRegistryKind;

  /**
   * @param url the registry's URL, such as `http://schema-registry:8081`
   * @param key the key that the registry's proxy requires for changes. By default no key is sent.
   * @param kind by default, only Confluent's API is used
   */
  constructor(url: string, key?: string, kind: SchemaRegistryKind = "confluent") {
    this.#kind = kind;
    this.#request = createRegistryRequester(url, key);
  }

  async subjects(): Promise<string[]> {
    return this.#required(await this.#get<string[]>("/subjects"), "its subjects");
  }

  /** Returns the global compatibility level, which applies to subjects that do not set their own. */
  async compatibility(): Promise<string | undefined> {
    return (await this.#get<{ compatibilityLevel: string }>("/config"))?.compatibilityLevel;
  }

  /** Returns the compatibility level of an existing subject, or undefined if it has the global level. */
  async subjectCompatibility(subject: string): Promise<string | undefined> {
    // For a subject without its own level, Apicurio's version of Confluent's API reports the global level.
    if (this.#kind === "apicurio") {
      const rules = await this.#get<string[]>(`${artifactPath(subject)}/rules`);
      if (rules?.includes("COMPATIBILITY") !== true) return undefined;
    }
    return (await this.#get<{ compatibilityLevel: string }>(configPath(subject)))?.compatibilityLevel;
  }

  /** @param level undefined gives the subject the global level */
  async setSubjectCompatibility(subject: string, level: string | undefined): Promise<void> {
    if (level !== undefined) {
      const response = await this.#request(configPath(subject), { method: "PUT", body: { compatibility: level } });
      // Another replica of Apicurio may not have read a subject that was just created.
      if (response === undefined) throw new TransientError(`the registry does not list the subject ${subject}`);
    } else if ((await this.subjectCompatibility(subject)) !== undefined) {
      // Apicurio's version of Confluent's API does not delete the level NONE.
      const path = this.#kind === "apicurio" ? `${artifactPath(subject)}/rules/COMPATIBILITY` : configPath(subject);
      await this.#request(path, { method: "DELETE" });
    }
  }

  /** Returns the number of a subject's newest version, or undefined if it has no versions. */
  async newest(subject: string): Promise<number | undefined> {
    return (await this.newestSchema(subject))?.version;
  }

  /** Returns the number and the format of a subject's newest version, or undefined if it has no versions. */
  async newestSchema(subject: string): Promise<{ readonly version: number; readonly schemaType: string } | undefined> {
    const newest = await this.#get<{ version: number; schema: string; schemaType?: string }>(
      `${subjectPath(subject)}/versions/latest`,
    );
    if (newest === undefined) return undefined;
    const { version, schema, schemaType = "AVRO" } = newest;
    // Apicurio mistakes an Avro record for a JSON Schema if the record has an attribute called `properties`.
    const isAvroRecord = schemaType === "JSON" && (JSON.parse(schema) as { type?: unknown }).type === "record";
    return { version, schemaType: isAvroRecord ? "AVRO" : schemaType };
  }

  /** Like {@link versionOf}, but the version must also have the schema's defaults, aliases and documentation. */
  async exactVersionOf(subject: string, schema: SchemaRequest): Promise<number | undefined> {
    const found = await this.#lookUp(subject, schema);
    return found?.isExact ? found.version : undefined;
  }

  async #lookUp(
    subject: string,
    request: SchemaRequest,
  ): Promise<{ version: number; id: number; isExact: boolean } | undefined> {
    const found = await this.#post<{ version: number; id: number }>(subjectPath(subject), request);
    if (found === undefined || this.#kind === "confluent") return found && { ...found, isExact: true };
    // Only Apicurio's own API returns an Avro schema as it was stored. The other API rewrites its names.
    const stored = this.#required(
      await this.#request(`/apis/registry/v3/ids/contentIds/${found.id}`),
      `the schema ${found.id}`,
    );
    return { ...found, isExact: isSameSchema(stored.toString(), request.schema, request.schemaType) };
  }

  /** Whether an earlier version can become the newest again. Confluent's registry keeps one version for each schema. */
  get canRepeatVersions(): boolean {
    return this.#kind === "apicurio";
  }

  /** Returns the version number of a schema, or undefined if the schema is not registered under the subject. */
  async versionOf(subject: string, schema: string | SchemaRequest): Promise<number | undefined> {
    return (await this.#post<{ version: number }>(subjectPath(subject), schema))?.version;
  }

  /** Returns whether registering a schema would pass the compatibility check. The request changes nothing. */
  async fits(subject: string, schema: string): Promise<boolean> {
    return (await this.#checkCompatibility(subject, schema)).is_compatible;
  }

  /**
   * Returns whether {@link findObjection} can check a schema. Apicurio's checks ignore references, which it needs in order
   * to load Avro and JSON schemas. The dry run of its own API is no way out, because it stores the schema under an id until
   * a cleanup that is not in the journal. After a restart, the schema could then have another id than before.
   */
  canCheck({ schemaType, references }: SchemaRequest): boolean {
    return this.#kind === "confluent" || schemaType === "PROTOBUF" || references.length === 0;
  }

  /** Returns why the registry would reject a new version, or undefined if it would accept it. This changes nothing. */
  async findObjection(subject: string, schema: SchemaRequest): Promise<SchemaObjection | undefined> {
    try {
      if (this.#kind === "apicurio" && schema.schemaType !== "AVRO") {
        // Unlike its version of Confluent's check, Apicurio's own check gives reasons and does not load Protobuf imports.
        await this.#request(`/apis/registry/v2/groups/default/artifacts/${encodeURIComponent(subject)}/test`, {
          method: "PUT",
          headers: { "content-type": contentTypeOf(schema) },
          body: Buffer.from(schema.schema),
        });
        return undefined;
      }
      if ((await this.#checkCompatibility(subject, schema)).is_compatible) return undefined;
      // The first request is not verbose, because a verbose check reports an invalid schema as incompatible.
      const { messages = [] } = await this.#checkCompatibility(subject, schema, "?verbose=true");
      return { isIncompatible: true, reason: messages.filter((text) => !text.startsWith("{oldSchema")).join(" ") };
    } catch (error) {
      const objection = toSchemaObjection(error);
      if (objection === undefined) throw error;
      return objection;
    }
  }

  /** Makes a schema the newest version of its subject, and returns its id. */
  async addVersion(subject: string, request: SchemaRequest): Promise<number> {
    // If its lookup finds a version, Apicurio's version of Confluent's API returns that version's id and stores nothing.
    const found = this.#kind === "apicurio" ? await this.#lookUp(subject, request) : undefined;
    if (found === undefined) return this.register(subject, request);
    // The response to an earlier attempt may have been lost.
    if (found.isExact && found.version === (await this.newest(subject))) return found.id;
    const content = {
      content: request.schema,
      contentType: contentTypeOf(request),
      references: request.references.map(({ name, subject: artifactId, version }) => ({
        groupId: null,
        artifactId,
        version: String(version),
        name,
      })),
    };
    const options = { method: "POST", headers: { "content-type": "application/json" }, body: { content } };
    const added = parseBody(await this.#request(`${artifactPath(subject)}/versions`, options));
    return this.#required(added as { contentId: number } | undefined, `the id of ${subject}`).contentId;
  }

  /** Registers a schema unless the registry knows it, and returns its id, which records refer to. */
  async register(subject: string, schema: string | SchemaRequest): Promise<number> {
    const registered = await this.#post<{ id: number }>(`${subjectPath(subject)}/versions`, schema).catch(
      (error: unknown) => {
        const message = getErrorMessage(error);
        if (LOAD_FAILURE.test(message)) throw new Error(message, { cause: error });
        // Another replica of Apicurio may not have read a version that was just registered.
        throw message.endsWith(": 422 Unresolved reference") ? new TransientError(message) : error;
      },
    );
    return this.#required(registered, `the id of ${subject}`).id;
  }

  async #checkCompatibility(subject: string, schema: string | SchemaRequest, query = "") {
    const config = await this.#get<{ compatibilityLevel: string }>(`${configPath(subject)}?defaultToGlobal=true`);
    const level = config?.compatibilityLevel ?? "";
    // Without `/latest`, Apicurio compares with all versions, whatever the level is.
    const versions = level.endsWith("_TRANSITIVE") ? "" : "/latest";
    const requestPath = `/compatibility${subjectPath(subject)}/versions${versions}${query}`;
    const response = await this.#post<{ is_compatible: boolean; messages?: string[] }>(requestPath, schema);
    return this.#required(response, `whether a schema is compatible with ${subject}`);
  }

  /** Returns the parsed response, or undefined if the resource does not exist. */
  async #get<T>(requestPath: string): Promise<T | undefined> {
    return parseBody(await this.#request(requestPath)) as T | undefined;
  }

  async #post<T>(requestPath: string, schema: string | SchemaRequest): Promise<T | undefined> {
    const { schemaType, ...content } = typeof schema === "string" ? { schema, schemaType: "AVRO" } : schema;
    // Avro is the default. If it were stated, Apicurio would reject the records that it mistakes for JSON Schemas.
    const body = schemaType === "AVRO" ? content : { ...content, schemaType };
    return parseBody(await this.#request(requestPath, { method: "POST", body })) as T | undefined;
  }

  #required<T>(response: T | undefined, what: string): T {
    if (response === undefined) throw new Error(`the schema registry did not report ${what}`);
    return response;
  }
}

const parseBody = (response: Buffer | undefined): unknown =>
  response === undefined ? undefined : JSON.parse(response.toString());

const subjectPath = (subject: string): string => `/subjects/${encodeURIComponent(subject)}`;
const configPath = (subject: string): string => `/config/${encodeURIComponent(subject)}`;
/** The path of a subject in Apicurio's own API. */
const artifactPath = (subject: string): string =>
  `/apis/registry/v3/groups/default/artifacts/${encodeURIComponent(subject)}`;

const contentTypeOf = ({ schemaType }: SchemaRequest): string =>
  schemaType === "PROTOBUF" ? "application/x-protobuf" : "application/json";
