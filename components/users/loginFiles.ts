/** What a Secret holds for somebody who logs in: each part by itself, and the file that Kafka's tools and Java clients take. */
import { jaasLine } from "../../kafka/access/jaas.ts";
import { loginProperties, MECHANISM, passwordLogin } from "../../kafka/access/loginProperties.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { TLS_FILES, TRUST_STORE, TRUST_STORE_PASSWORD } from "../../kafka/security/tls.ts";
import { tokenLogin } from "../../kafka/security/tokens.ts";
import type { TrustStore } from "../certificates/objects.ts";
import { type Text, textOf } from "../shared/learned.ts";

export interface Endpoint {
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** Certificate of the authority that signed those of the brokers, in PEM; default: connections are not encrypted. */
  readonly ca?: Text | undefined;
}

export interface LoginArgs extends Endpoint {
  readonly username: string;
  readonly password: Text;
}

/** Key → text: `username`, `password`, `sasl.jaas.config`, `bootstrap.servers`, `client.properties`, and with TLS `ca.crt`. */
export function loginFiles({ username, password, brokers, protocol, ca }: LoginArgs): Record<string, Text> {
  return {
    username,
    password,
    "sasl.jaas.config": textOf([password], (text = "") => jaasLine(MECHANISM, { username, password: text })),
    "client.properties": textOf([password, ca ?? ""], (text = "", trusted) =>
      loginProperties({ protocol, ca: trusted }, passwordLogin(username, text)),
    ),
    ...endpointFiles({ brokers, ca }),
  };
}

/** The same for pods that log in by their tokens. */
export const tokenProperties = ({ protocol, ca }: Endpoint): Text =>
  textOf([ca ?? ""], (trusted) => loginProperties({ protocol, ca: trusted }, tokenLogin()));

/** What is needed to connect, whoever it is: `bootstrap.servers`, and with TLS `ca.crt`. */
export const endpointFiles = ({ brokers, ca }: Omit<Endpoint, "protocol">): Record<string, Text> => ({
  "bootstrap.servers": brokers,
  ...(ca === undefined ? {} : { [TLS_FILES.ca]: ca }),
});

/** What a Secret holds beside {@link loginFiles} for Java clients that take no PEM: entries of its `stringData`, and its `data`. */
export const trustStoreFiles = (truststore: TrustStore | undefined) =>
  truststore === undefined
    ? { text: {}, binary: {} }
    : { text: { [TRUST_STORE_PASSWORD]: truststore.password }, binary: { data: { [TRUST_STORE]: truststore.jks } } };
