/** The one Secret by which all applications of a team's namespace log in: a pod that names a key waits until it is there. */
import { propertyLine } from "../../kafka/properties.ts";
import { type Text, textOf } from "../shared/learned.ts";
import type { ObjectOf, PlatformObject } from "../shared/objects.ts";
import { loginFiles, tokenProperties, type trustStoreFiles } from "../users/loginFiles.ts";
import type { UserLogin } from "../users/objects.ts";
import type { ClientConnection } from "./files.ts";

/** For what the program that answers teams may have written before a team got a file again. */
export const TAKEN_BACK = { annotations: { "pulumi.com/patchForce": "true" } } as const;

interface Endpoint extends Pick<ClientConnection, "brokers" | "securityProtocol"> {
  readonly ca: Text | undefined;
  readonly trust: ReturnType<typeof trustStoreFiles>;
}

/** There where a team has logins here: for each `<user>.properties`, `<user>.username`, `<user>.password`, and with an account
 * `<user>.token.properties`. */
export function teamLogins(
  logins: readonly UserLogin[],
  { brokers, securityProtocol: protocol, ca, trust }: Endpoint,
  place: Pick<ObjectOf<"Secret">, "id" | "namespace" | "labels">,
): PlatformObject[] {
  const own = logins.flatMap(({ ofTeam, password, secret, byToken = false }) =>
    ofTeam === undefined || password === undefined ? [] : [{ ofTeam, secret, byToken, ...password }],
  );
  const [first] = own;
  if (first === undefined) return [];
  const whole = withAddress(brokers);
  const keys = own.map(({ ofTeam, byToken, login: username, password }) => ({
    [`${ofTeam}.username`]: username,
    [`${ofTeam}.password`]: password,
    [`${ofTeam}.properties`]: whole(loginFiles({ username, password, brokers, protocol, ca })["client.properties"]),
    ...(byToken ? { [`${ofTeam}.token.properties`]: whole(tokenProperties({ brokers, protocol, ca })) } : {}),
  }));
  const common: Record<string, Text> = {
    "bootstrap.servers": brokers,
    ...(ca === undefined ? {} : { "ca.crt": ca }),
    ...trust.text,
  };
  const stringData = Object.fromEntries([common, ...keys].flatMap((files) => Object.entries(files)));
  return [{ kind: "Secret", ...place, ...TAKEN_BACK, name: first.secret, body: { stringData, ...trust.binary } }];
}

/** The platform's own Secrets go without: the agent is told its brokers, and takes no other key. */
export const withAddress =
  (brokers: string) =>
  (properties: Text = ""): Text =>
    textOf([properties], (text = "") => `${propertyLine(["bootstrap.servers", brokers])}\n${text}`);
