/** The REST API of Kafka Connect, as far as connectors are declared by it. */
import { TransientError } from "../../../kafka/client/retry.ts";

export interface ConnectorInfo {
  readonly config: Readonly<Record<string, string>>;
  /** RUNNING, PAUSED, STOPPED, UNASSIGNED, FAILED … */
  readonly state: string;
  readonly tasks: readonly { readonly id: number; readonly state: string; readonly trace?: string }[];
  /** Why the connector itself failed. */
  readonly trace?: string;
}

interface Info {
  readonly info: { readonly config: Record<string, string> };
}

interface Status {
  readonly status: {
    readonly connector: { readonly state: string; readonly trace?: string };
    readonly tasks: { readonly id: number; readonly state: string; readonly trace?: string }[];
  };
}

/** A setting as its plugin reads it. */
export interface CheckedSetting {
  readonly key: string;
  /** With references resolved, so that it may hold a secret; null where it cannot be read. */
  readonly value: string | null;
  /** Why the plugin refuses it; these may hold a secret too. */
  readonly errors: readonly string[];
}

/** An exception that a worker has no other name for: a plugin's own, or a moment's. */
export class WorkerException extends TransientError {}

/** Up to where a source connector has read something of its own. */
export interface SourceOffset {
  readonly partition: Readonly<Record<string, string | number>>;
  readonly offset: Readonly<Record<string, number>> | null;
}

const TIMEOUT_MS = 90_000;

export class ConnectApi {
  readonly #url: string;

  /** @param url such as `http://kafka-mirror-maker:8083` */
  constructor(url: string) {
    this.#url = url.replace(/\/$/, "");
  }

  async connectors(): Promise<Map<string, ConnectorInfo>> {
    // A worker lists what it has read so far, which is nothing at first: it is healthy once it has read all and is one of the group.
    await this.#ask("GET", "/health");
    const infos = await this.#ask<Record<string, Info>>("GET", "/connectors?expand=info");
    // Asked for together, a connector without a status would be left out.
    const statuses = await this.#ask<Record<string, Status>>("GET", "/connectors?expand=status");
    return new Map(
      Object.entries(infos).map(([name, { info }]) => {
        const { connector, tasks } = statuses[name]?.status ?? { connector: { state: "UNASSIGNED" }, tasks: [] };
        return [name, { config: info.config, tasks, ...connector }];
      }),
    );
  }

  /** Classes of connectors that the worker has. */
  async classes(): Promise<string[]> {
    const found = await this.#ask<{ class: string }[]>("GET", "/connector-plugins");
    return found.map((plugin) => plugin.class);
  }

  /** A connector's settings as its plugin reads them; nothing is changed by asking. */
  async validate(config: Readonly<Record<string, string>>): Promise<CheckedSetting[]> {
    const plugin = config["connector.class"] ?? "";
    interface Validated {
      /** Without a value where the plugin has said nothing of a key. */
      configs: { value: { name: string; value: string | null; errors: string[] } | null }[];
    }
    const { configs } = await this.#ask<Validated>("PUT", `/connector-plugins/${plugin}/config/validate`, config);
    return configs.flatMap(({ value: found }) =>
      found === null ? [] : [{ key: found.name, value: found.value, errors: found.errors }],
    );
  }

  /** Makes a connector; one that is to be paused never runs before (KIP-980). */
  async create(
    name: string,
    config: Readonly<Record<string, string>>,
    state: "running" | "paused" | "stopped",
  ): Promise<void> {
    try {
      await this.#ask("POST", "/connectors", { name, config, initial_state: state.toUpperCase() });
    } catch (error) {
      // By an attempt whose answer was lost.
      if (!(error instanceof TransientError && /already exists/.test(error.message))) throw error;
    }
  }

  async put(name: string, config: Readonly<Record<string, string>>): Promise<void> {
    await this.#ask("PUT", `${path(name)}/config`, config);
  }

  async change(name: string, action: "pause" | "resume" | "stop"): Promise<void> {
    await this.#ask("PUT", `${path(name)}/${action}`);
  }

  /** Starts again what failed, tasks included. */
  async restart(name: string): Promise<void> {
    await this.#ask("POST", `${path(name)}/restart?includeTasks=true&onlyFailed=true`);
  }

  /** How far a source connector has come (KIP-875). */
  async offsets(name: string): Promise<SourceOffset[]> {
    return (await this.#ask<{ offsets: SourceOffset[] }>("GET", `${path(name)}/offsets`)).offsets;
  }

  /** Sets where a connector goes on that is stopped. */
  async setOffsets(name: string, offsets: readonly SourceOffset[]): Promise<void> {
    if (offsets.length > 0) await this.#ask("PATCH", `${path(name)}/offsets`, { offsets });
  }

  /** Has a connector that is stopped begin anew. */
  async forgetOffsets(name: string): Promise<void> {
    await this.#ask("DELETE", `${path(name)}/offsets`);
  }

  async delete(name: string): Promise<void> {
    await this.#ask("DELETE", path(name));
  }

  async #ask<T>(method: string, to: string, body?: unknown): Promise<T> {
    let answer: Response;
    try {
      answer = await fetch(`${this.#url}${to}`, {
        method,
        signal: AbortSignal.timeout(TIMEOUT_MS),
        ...(body === undefined ? {} : { body: JSON.stringify(body), headers: { "content-type": "application/json" } }),
      });
    } catch (error) {
      const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
      throw new TransientError(`${this.#url}: ${cause instanceof Error ? cause.message : String(cause)}`);
    }
    const text = await answer.text();
    if (answer.ok) return (text === "" ? undefined : JSON.parse(text)) as T;
    const message = `${method} ${to}: ${answer.status} ${messageOf(text)}`.trimEnd();
    if (answer.status === 500 && !/Request (?:timed out|interrupted)/.test(message)) throw new WorkerException(message);
    // 409: the workers share out their tasks, or their leader is not known; no JSON: the worker is starting, and knows no path.
    const passes = answer.status === 409 || answer.status >= 500 || !text.startsWith("{");
    throw passes ? new TransientError(message) : new Error(message);
  }
}

const path = (name: string): string => `/connectors/${encodeURIComponent(name)}`;

function messageOf(text: string): string {
  try {
    return (JSON.parse(text) as { message?: string }).message ?? text;
  } catch {
    // A page for a browser, which says no more than the status.
    return text.startsWith("<") ? "" : text.slice(0, 500);
  }
}
