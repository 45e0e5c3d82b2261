/** A client for the parts of Confluent's schema registry API that are needed to register declared schemas. */
import { createRegistryRequester, type RegistryRequester } from "../../shared/runtime/registryRequest.ts";

export class SchemaRegistryClient {
  readonly #request: RegistryRequester;

  /**
   * @param url the registry's URL, such as `http://schema-registry:8081`
   * @param key the key that the registry's proxy requires for changes. By default no key is sent.
   */
  constructor(url: string, key?: string) {
    this.#request = createRegistryRequester(url, key);
  }

  async subjects(): Promise<string[]> {
    return this.#required(await this.#get<string[]>("/subjects"), "its subjects");
  }

  /** Returns the global compatibility level, which applies to subjects that do not set their own. */
  async compatibility(): Promise<string | undefined> {
    return (await this.#get<{ compatibilityLevel: string }>("/config"))?.compatibilityLevel;
  }

  /** Returns the number of a subject's newest version, or undefined if it has no versions. */
  async newest(subject: string): Promise<number | undefined> {
    return (await this.#get<{ version: number }>(`${subjectPath(subject)}/versions/latest`))?.version;
  }

  /** Returns the version number of a schema, or undefined if the schema is not registered under the subject. */
  async versionOf(subject: string, schema: string): Promise<number | undefined> {
    return (await this.#post<{ version: number }>(subjectPath(subject), schema))?.version;
  }

  /** Returns whether registering a schema would pass the compatibility check. The request changes nothing. */
  async fits(subject: string, schema: string): Promise<boolean> {
    const configPath = `/config/${encodeURIComponent(subject)}?defaultToGlobal=true`;
    const level = (await this.#get<{ compatibilityLevel: string }>(configPath))?.compatibilityLevel ?? "";
    // Without `/latest`, Apicurio compares with all versions, whatever the level is.
    const versions = level.endsWith("_TRANSITIVE") ? "" : "/latest";
    const requestPath = `/compatibility${subjectPath(subject)}/versions${versions}`;
    const response = await this.#post<{ is_compatible: boolean }>(requestPath, schema);
    return this.#required(response, `whether a schema is compatible with ${subject}`).is_compatible;
  }

  /** Registers a schema and returns its id, which records refer to. */
  async register(subject: string, schema: string): Promise<number> {
    const registered = await this.#post<{ id: number }>(`${subjectPath(subject)}/versions`, schema);
    return this.#required(registered, `the id of ${subject}`).id;
  }

  /** Returns the parsed response, or undefined if the resource does not exist. */
  async #get<T>(requestPath: string): Promise<T | undefined> {
    return parseBody(await this.#request(requestPath)) as T | undefined;
  }

  async #post<T>(requestPath: string, schema: string): Promise<T | undefined> {
    return parseBody(await this.#request(requestPath, { method: "POST", body: { schema } })) as T | undefined;
  }

  #required<T>(response: T | undefined, what: string): T {
    if (response === undefined) throw new Error(`the schema registry did not report ${what}`);
    return response;
  }
}

const parseBody = (response: Buffer | undefined): unknown =>
  response === undefined ? undefined : JSON.parse(response.toString());

const subjectPath = (subject: string): string => `/subjects/${encodeURIComponent(subject)}`;
