/**
 * Parses a Java-style client properties file, as Kafka's own tools use it. This is the only place that decides which
 * security protocol the agent uses. Without a file the protocol is PLAINTEXT.
 */
import { parseJaasOptions, parseJavaProperties } from "../access/parseJava.ts";
import type { SecurityProtocol } from "../listeners.ts";

/** The security options for the client library. */
export interface ClientSecurity {
  readonly protocol: SecurityProtocol;
  /** The credentials, if the protocol is SASL_PLAINTEXT or SASL_SSL. */
  readonly sasl?: { readonly mechanism: Mechanism; readonly username: string; readonly password: string };
  /** The PEM contents, if the protocol is SSL or SASL_SSL. Without `ca`, the system's CAs are trusted. */
  readonly tls?: { readonly ca?: string; readonly cert?: string; readonly key?: string };
}

const MECHANISMS = ["SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN"] as const;
type Mechanism = (typeof MECHANISMS)[number];

/** The keys that the file may contain, with their allowed values if these are restricted. */
const ALLOWED_KEYS = {
  "security.protocol": ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"],
  "sasl.mechanism": MECHANISMS,
  "sasl.jaas.config": undefined,
  "ssl.truststore.type": ["PEM"],
  "ssl.truststore.location": undefined,
  "ssl.truststore.certificates": undefined,
  "ssl.keystore.type": ["PEM"],
  "ssl.keystore.location": undefined,
  "ssl.endpoint.identification.algorithm": ["https"],
} as const satisfies Readonly<Record<string, readonly string[] | undefined>>;
type Key = keyof typeof ALLOWED_KEYS;

/**
 * Parses the security settings from a client properties file.
 * @param file the file name to use in error messages
 * @param read returns the content of a file that the properties refer to
 * @throws Error with the file, the key, what was found and what was expected
 */
export function parseClientConfig(file: string, text: string, read: (path: string) => string): ClientSecurity {
  const properties = parseJavaProperties(text);
  for (const [key, value] of properties) {
    if (!Object.hasOwn(ALLOWED_KEYS, key)) {
      throw new Error(`${file}: found key ${key}, expected one of ${Object.keys(ALLOWED_KEYS).join(", ")}; remove it`);
    }
    const allowed: readonly string[] | undefined = ALLOWED_KEYS[key as Key];
    if (allowed && !allowed.includes(value)) {
      throw new Error(`${file}: found ${key}=${value}, expected ${allowed.join(" or ")}`);
    }
  }
  const value = (key: Key) => properties.get(key);
  const protocol = (value("security.protocol") ?? "PLAINTEXT") as SecurityProtocol;
  const pem = (key: Key) => {
    const path = value(key);
    return path === undefined ? undefined : read(path);
  };
  const ca = value("ssl.truststore.certificates") ?? pem("ssl.truststore.location");
  const pair = pem("ssl.keystore.location");
  return {
    protocol,
    ...(protocol.startsWith("SASL")
      ? { sasl: parseSaslSettings(file, value("sasl.mechanism"), value("sasl.jaas.config")) }
      : {}),
    ...(protocol.endsWith("SSL")
      ? { tls: { ...(ca === undefined ? {} : { ca }), ...(pair === undefined ? {} : { cert: pair, key: pair }) } }
      : {}),
  };
}

function parseSaslSettings(file: string, mechanism: string | undefined, line: string | undefined) {
  const known = MECHANISMS.find((candidate) => candidate === mechanism);
  const { username, password } = parseJaasOptions(line ?? "") ?? {};
  if (known === undefined)
    throw new Error(`${file}: key sasl.mechanism is missing, expected ${MECHANISMS.join(" or ")}`);
  if (username === undefined || password === undefined) {
    // The message omits the value, because it may contain a password.
    throw new Error(
      `${file}: sasl.jaas.config is missing or invalid, expected <module> required username="…" password="…";`,
    );
  }
  return { mechanism: known, username, password };
}

/**
 * Parses a list such as `host:port,host:port`.
 * @throws Error that names the invalid entry
 */
export function parseBrokerList(text: string): string[] {
  const brokers = text
    .split(",")
    .map((entry) => entry.trim())
    .filter((entry) => entry !== "");
  if (brokers.length === 0) throw new Error(`found ${JSON.stringify(text)}, expected host:port[,host:port…]`);
  for (const broker of brokers) {
    const port = Number(/^\S+:(\d{1,5})$/.exec(broker)?.[1]);
    if (!(port >= 1 && port <= 65_535)) throw new Error(`found broker ${JSON.stringify(broker)}, expected host:port`);
  }
  return brokers;
}
