/** A client for the parts of the Kafka Connect REST API that are needed to manage connectors. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { TransientError } from "../../../kafka/client/retry.ts";
import { parseExactJson, stringifyExactJson } from "../../../kafka/values/exactJson.ts";
import { REST_LOGIN_KEYS, restLoginFolder, restLoginSecretName } from "../config/restLogin.ts";
import { parseWorkersUrl, validationCommands, workerLogCommand } from "./reasonCommands.ts";
import { hasSecretReferences, isFixedWorkerMessage, WITHHELD_MESSAGE } from "./redact.ts";

export interface ConnectorInfo {
  readonly config: Readonly<Record<string, string>>;
  /** A state such as RUNNING, PAUSED, STOPPED, UNASSIGNED or FAILED. */
  readonly state: string;
  readonly tasks: readonly { readonly id: number; readonly state: string; readonly trace?: string }[];
  /** The stack trace, if the connector itself failed. */
  readonly trace?: string;
  /** `source` or `sink`, if the workers have the plugin. */
  readonly type?: string;
}

export const hasStopped = (connector: ConnectorInfo | undefined): boolean =>
  connector?.state === "STOPPED" && connector.tasks.length === 0;

interface InfoResponse {
  readonly info: { readonly config: Record<string, string>; readonly type?: string };
}

interface StatusResponse {
  readonly status: {
    readonly connector: { readonly state: string; readonly trace?: string };
    readonly tasks: { readonly id: number; readonly state: string; readonly trace?: string }[];
  };
}

/** A connector setting as its plugin reads it. */
export interface ValidatedConnectorSetting {
  readonly key: string;
  /** The value with references resolved, so it may contain a secret. It is null if the value cannot be parsed. */
  readonly value: string | null;
  /** The plugin's reasons for rejecting the value. They may contain a secret too. */
  readonly errors: readonly string[];
}

/** An unclassified exception on a worker (HTTP 500). It either comes from a plugin or is transient. */
export class ConnectWorkerException extends TransientError {}

/** The fields of a partition or an offset. Connect allows no nested values. */
type OffsetFields = Readonly<Record<string, string | number | boolean | null>>;

/** How far a connector has read one partition. A source connector chooses the fields itself. */
export interface ConnectorOffset {
  readonly partition: OffsetFields;
  readonly offset: OffsetFields | null;
}

/** How far one of MirrorMaker's connectors has read one of its source partitions. */
export interface ConnectorSourceOffset {
  readonly partition: Readonly<Record<string, string | number>>;
  readonly offset: Readonly<Record<string, number>> | null;
}

/** The connector whose plugin takes part in a request, and may therefore quote a secret in the response's error. */
interface PluginCall {
  readonly name: string;
  /** If the request has no config, the connector is assumed to refer to secrets. */
  readonly config?: Readonly<Record<string, string>> | undefined;
}

const TIMEOUT_MS = 90_000;

/** The errors of this client contain no secrets. The values that it returns may. */
export class ConnectRestClient {
  readonly url: string;
  readonly #loginFolder: string;

  /**
   * @param url the workers' URL, such as `http://kafka-mirror-maker:8083`
   * @param loginFolder the folder with the login. If the pod has not mounted one there, requests carry no login.
   */
  constructor(url: string, loginFolder = restLoginFolder(parseWorkersUrl(url).workers)) {
    this.url = url.replace(/\/$/, "");
    this.#loginFolder = loginFolder;
  }

  get hasLogin(): boolean {
    return existsSync(join(this.#loginFolder, REST_LOGIN_KEYS.password));
  }

  async connectors(): Promise<Map<string, ConnectorInfo>> {
    // A worker only lists the connectors that it has read so far, which is none at first. It reports healthy once it
    // has read them all and joined the group.
    await this.#request("GET", "/health");
    const infos = await this.#request<Record<string, InfoResponse>>("GET", "/connectors?expand=info");
    // Request the statuses separately, because a combined request would omit connectors that have no status.
    const statuses = await this.#request<Record<string, StatusResponse>>("GET", "/connectors?expand=status");
    return new Map(
      Object.entries(infos).map(([name, { info }]) => {
        const { connector, tasks } = statuses[name]?.status ?? { connector: { state: "UNASSIGNED" }, tasks: [] };
        return [
          name,
          { config: info.config, tasks, ...connector, ...(info.type !== undefined && { type: info.type }) },
        ];
      }),
    );
  }

  /** Returns the connector classes that the worker has. */
  async classes(): Promise<string[]> {
    const found = await this.#request<{ class: string }[]>("GET", "/connector-plugins");
    return found.map((plugin) => plugin.class);
  }

  /** Returns a connector's settings as its plugin reads them. The request changes nothing. */
  async validate(config: Readonly<Record<string, string>>): Promise<ValidatedConnectorSetting[]> {
    const plugin = config["connector.class"] ?? "";
    interface ValidationResponse {
      /** `value` is null if the plugin reported nothing about a key. */
      configs: { value: { name: string; value: string | null; errors: string[] } | null }[];
    }
    const { configs } = await this.#request<ValidationResponse>(
      "PUT",
      `/connector-plugins/${plugin}/config/validate`,
      config,
      { name: config["name"] ?? "", config },
    );
    return configs.flatMap(({ value: found }) =>
      found === null ? [] : [{ key: found.name, value: found.value, errors: found.errors }],
    );
  }

  /** Creates a connector. A connector that is created as paused never runs first (KIP-980). */
  async create(
    name: string,
    config: Readonly<Record<string, string>>,
    state: "running" | "paused" | "stopped",
  ): Promise<void> {
    try {
      await this.#request(
        "POST",
        "/connectors",
        { name, config, initial_state: state.toUpperCase() },
        { name, config },
      );
    } catch (error) {
      // "Already exists" means that an earlier attempt succeeded but its response was lost.
      if (!(error instanceof TransientError && /already exists/.test(error.message))) throw error;
    }
  }

  async put(name: string, config: Readonly<Record<string, string>>): Promise<void> {
    await this.#request("PUT", `${connectorPath(name)}/config`, config, { name, config });
  }

  async change(name: string, action: "pause" | "resume" | "stop"): Promise<void> {
    await this.#request("PUT", `${connectorPath(name)}/${action}`);
  }

  /**
   * Asks the workers to restart the connector and its tasks. They answer before they have done so (KIP-745).
   * @param onlyFailed whether to leave out the connector and the tasks that have not failed
   */
  async restart(name: string, onlyFailed = true): Promise<void> {
    await this.#request("POST", `${connectorPath(name)}/restart?includeTasks=true&onlyFailed=${onlyFailed}`);
  }

  /** Returns how far a connector has read (KIP-875). */
  async offsets(name: string): Promise<ConnectorSourceOffset[]> {
    return (await this.#request<{ offsets: ConnectorSourceOffset[] }>("GET", `${connectorPath(name)}/offsets`)).offsets;
  }

  /**
   * Sets the offsets at which a stopped connector will resume.
   * @param config the connector's config. Without it, the plugin's error is withheld.
   */
  async setOffsets(name: string, offsets: readonly ConnectorOffset[], config?: PluginCall["config"]): Promise<void> {
    if (offsets.length > 0)
      await this.#request("PATCH", `${connectorPath(name)}/offsets`, { offsets }, { name, config });
  }

  /** Deletes the offsets of a stopped connector, so that it starts from the beginning. */
  async forgetOffsets(name: string, config?: PluginCall["config"]): Promise<void> {
    await this.#request("DELETE", `${connectorPath(name)}/offsets`, undefined, { name, config });
  }

  async delete(name: string): Promise<void> {
    await this.#request("DELETE", connectorPath(name));
  }

  /** Reads the login for each request, so that a pod that keeps running follows a rotation. */
  #authorizationHeader(): Record<string, string> {
    if (!this.hasLogin) return {};
    const read = (key: string): string => readFileSync(join(this.#loginFolder, key), "utf8");
    const login = `${read(REST_LOGIN_KEYS.username)}:${read(REST_LOGIN_KEYS.password)}`;
    return { authorization: `Basic ${Buffer.from(login).toString("base64")}` };
  }

  #explainRejectedLogin(): string {
    const { workers, kubectl } = parseWorkersUrl(this.url);
    return this.hasLogin
      ? `the workers reject the login in the Secret ${restLoginSecretName(workers)}; if it has changed since they started, run: ${kubectl} rollout restart deploy/${workers}`
      : "the workers require a login, which this pod does not have; finish the deployment that changes their authentication";
  }

  async #request<T>(method: string, requestPath: string, body?: unknown, plugin?: PluginCall): Promise<T> {
    let response: Response;
    try {
      response = await fetch(`${this.url}${requestPath}`, {
        method,
        signal: AbortSignal.timeout(TIMEOUT_MS),
        headers: { ...this.#authorizationHeader(), ...(body !== undefined && { "content-type": "application/json" }) },
        ...(body !== undefined && { body: stringifyExactJson(body) }),
      });
    } catch (error) {
      const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
      throw new TransientError(`${this.url}: ${cause instanceof Error ? cause.message : String(cause)}`);
    }
    const text = await response.text();
    if (response.ok) return (text === "" ? undefined : parseExactJson(text)) as T;
    // During a rolling restart, some workers may still have the previous setting or the previous password.
    if (response.status === 401)
      throw new TransientError(`${method} ${requestPath}: 401 ${this.#explainRejectedLogin()}`);
    const reason = parseErrorMessage(text);
    // A worker also answers 500 if it gave up waiting, or if it could not reach the leader.
    const isException =
      response.status === 500 && !/Request (?:timed out|interrupted)|trying to forward REST request/.test(reason);
    // A 409 means that the workers are rebalancing or their leader is unknown. A response that is not JSON means that
    // the worker is still starting and serves no paths yet.
    const isTransient = response.status === 409 || response.status >= 500 || !text.startsWith("{");
    const shown = plugin === undefined ? reason : this.#withholdSecrets(reason, plugin, isTransient);
    const message = `${method} ${requestPath}: ${response.status} ${shown}`.trimEnd();
    if (isException) throw new ConnectWorkerException(message);
    throw isTransient ? new TransientError(message) : new Error(message);
  }

  /** @param isTransient false if the workers rejected the request, which they do without logging the reason */
  #withholdSecrets(reason: string, { name, config }: PluginCall, isTransient: boolean): string {
    if ((config !== undefined && !hasSecretReferences(config)) || isFixedWorkerMessage(reason, name)) return reason;
    // The rest of these messages is not fixed, but their start is enough to explain a delay.
    const [delay] = /^Request timed out|^IO Error trying to forward REST request/.exec(reason) ?? [];
    if (delay !== undefined) return delay;
    const remedy =
      config === undefined || isTransient
        ? workerLogCommand(this.url)
        : validationCommands(this, name, config["connector.class"] ?? "");
    return `${WITHHELD_MESSAGE}; ${remedy}`;
  }
}

const connectorPath = (name: string): string => `/connectors/${encodeURIComponent(name)}`;

function parseErrorMessage(text: string): string {
  try {
    return (JSON.parse(text) as { message?: string }).message ?? text;
  } catch {
    // An HTML error page says no more than the status code, so drop it.
    return text.startsWith("<") ? "" : text.slice(0, 500);
  }
}
