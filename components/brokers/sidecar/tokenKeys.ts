/**
 * Keeps the keys by which the server verifies tokens in files: Kafka reads them at each login, and never waits for whoever issues them.
 * What was found last stays for as long as nobody answers.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type KeySource, type KeySources, TOKEN_FILES } from "../../../kafka/security/tokens.ts";
import { getKeys, NoIssuer, openIssuer } from "./tokenIssuer.ts";

type Log = (line: string) => void;

export interface KeySet {
  /** Where it is kept. */
  readonly file: string;
  /** The set as its issuer has it now. */
  readonly ask: () => Promise<string>;
}

/** Milliseconds between two questions, and between those before the first answer. */
const PERIOD = { later: 10_000, first: 1_000 };
const TIMEOUT = 30_000;
const NONE = '{"keys":[]}';
/** Issuer of no token. */
const NOBODY = "none";

/**
 * Keeps the keys of each listener, for as long as something else keeps the process alive.
 * @param folder that of the files
 * @param timeout milliseconds after which the server starts without keys: clients with passwords need none
 */
export function keepTokenKeys(sources: KeySources, folder: string, access: string, log: Log, timeout = TIMEOUT): void {
  for (const [listener, source] of Object.entries(sources)) {
    const ask = questionFor(source, folder, access, log);
    void keep({ file: join(folder, TOKEN_FILES.keys(listener)), ask }, log, timeout);
  }
}

function questionFor(source: KeySource, folder: string, access: string, log: Log): KeySet["ask"] {
  if (source !== "kubernetes") return () => getKeys(source.url, source.ca === undefined ? {} : { ca: source.ca });
  const file = join(folder, TOKEN_FILES.issuer);
  const list = join(folder, TOKEN_FILES.issuers);
  const { env } = process;
  /** The one in use first, then those before it. */
  let names = existsSync(list) ? readFileSync(list, "utf8").split("\n").filter(Boolean) : [];
  // An API server can get another one at any time, and the kubelet then renews tokens with that.
  const look = () => {
    const issuer = openIssuer(access, env);
    const [last] = names;
    if (issuer.name !== last) {
      names = [issuer.name, ...names.filter((name) => name !== issuer.name)];
      write(list, `${names.join("\n")}\n`);
      write(file, issuer.name);
      if (last !== undefined) log(`Kubernetes issues tokens as ${issuer.name} now; those of ${last} stay valid here`);
    }
    return issuer;
  };
  try {
    look();
  } catch (error) {
    if (!(error instanceof NoIssuer)) throw error;
    // The server waits for this file, and clients with passwords wait for the server.
    write(file, NOBODY);
  }
  return async () => look().keys();
}

async function keep({ file, ask }: KeySet, log: Log, timeout: number): Promise<never> {
  let said = "";
  const once = (line: string) => {
    if (line !== said) log(line);
    said = line;
  };
  const begin = Date.now();
  let kept: string | undefined;
  for (;;) {
    kept = await refresh({ file, ask }, kept, once);
    if (kept === undefined && Date.now() - begin >= timeout && !existsSync(file)) write(file, NONE);
    await sleep(kept === undefined ? PERIOD.first : PERIOD.later, undefined, { ref: false });
  }
}

/** One look. @returns what is kept now; `kept` where there is nothing better */
export async function refresh({ file, ask }: KeySet, kept: string | undefined, log: Log): Promise<string | undefined> {
  try {
    const found = await ask();
    const ids = keyIds(found);
    if (found === kept) return kept;
    write(file, found);
    log(`${file}: keys ${ids.join(", ")}`);
    return found;
  } catch (error) {
    log(`${file} stays as it is: ${error instanceof Error ? error.message : String(error)}`);
    return kept;
  }
}

/** @throws Error where a text is no key set, or an empty one: with that nobody could log in */
function keyIds(text: string): string[] {
  let found: unknown;
  try {
    found = JSON.parse(text);
  } catch {
    throw new Error(`found ${JSON.stringify(text.slice(0, 80))}, expected a key set in JSON`);
  }
  const keys = (found as { keys?: unknown } | null)?.keys;
  if (!Array.isArray(keys) || keys.length === 0) throw new Error("found a key set without keys, expected one at least");
  return keys.map((key: { kid?: unknown } | null) => (typeof key?.kid === "string" ? key.kid : "without an id"));
}

/** The server may read at any moment, and finds a whole file. */
function write(file: string, text: string): void {
  writeFileSync(`${file}.new`, text);
  renameSync(`${file}.new`, file);
}
