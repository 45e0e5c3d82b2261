/** Confluent's API of a schema registry, as far as schemas are declared by it. */
import { type Ask, asker } from "../../shared/runtime/registryRequest.ts";

export class RegistryApi {
  readonly #ask: Ask;

  /**
   * @param url such as `http://schema-registry:8081`
   * @param key what the registry's proxy asks of whoever changes something; default: nothing
   */
  constructor(url: string, key?: string) {
    this.#ask = asker(url, key);
  }

  async subjects(): Promise<string[]> {
    return this.#told(await this.#get<string[]>("/subjects"), "its subjects");
  }

  /** How new versions are compared with those before, where a subject says nothing of its own. */
  async compatibility(): Promise<string | undefined> {
    return (await this.#get<{ compatibilityLevel: string }>("/config"))?.compatibilityLevel;
  }

  /** Number of the newest version of a subject; undefined without any. */
  async newest(subject: string): Promise<number | undefined> {
    return (await this.#get<{ version: number }>(`${path(subject)}/versions/latest`))?.version;
  }

  /** Number of the version that a schema is; undefined where it is none. */
  async versionOf(subject: string, schema: string): Promise<number | undefined> {
    return (await this.#post<{ version: number }>(path(subject), schema))?.version;
  }

  /** Whether a schema may follow those that are registered, as its registration would see it; nothing is changed by asking. */
  async fits(subject: string, schema: string): Promise<boolean> {
    const own = `/config/${encodeURIComponent(subject)}?defaultToGlobal=true`;
    const level = (await this.#get<{ compatibilityLevel: string }>(own))?.compatibilityLevel ?? "";
    // Apicurio compares with all versions there, whatever the level says.
    const versions = level.endsWith("_TRANSITIVE") ? "" : "/latest";
    const to = `/compatibility${path(subject)}/versions${versions}`;
    const answer = await this.#post<{ is_compatible: boolean }>(to, schema);
    return this.#told(answer, `whether a schema fits ${subject}`).is_compatible;
  }

  /** @returns id of the schema, by which records name it */
  async register(subject: string, schema: string): Promise<number> {
    const made = await this.#post<{ id: number }>(`${path(subject)}/versions`, schema);
    return this.#told(made, `the id of ${subject}`).id;
  }

  /** @returns undefined for what is not there */
  async #get<T>(to: string): Promise<T | undefined> {
    return read(await this.#ask(to)) as T | undefined;
  }

  async #post<T>(to: string, schema: string): Promise<T | undefined> {
    return read(await this.#ask(to, { method: "POST", body: { schema } })) as T | undefined;
  }

  #told<T>(answer: T | undefined, what: string): T {
    if (answer === undefined) throw new Error(`the schema registry does not tell ${what}`);
    return answer;
  }
}

const read = (answer: Buffer | undefined): unknown =>
  answer === undefined ? undefined : JSON.parse(answer.toString());

const path = (subject: string): string => `/subjects/${encodeURIComponent(subject)}`;
