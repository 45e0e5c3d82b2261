/**
 * Builds the Secret that contains the credentials for all applications in a team's namespace. A pod that refers to a
 * missing key waits until the key exists.
 */
import { formatPropertyLine } from "../../kafka/properties.ts";
import { combineDeferredStrings, type StringInput } from "../shared/deferred.ts";
import type { KubernetesObjectSpec, PlatformObject } from "../shared/objects.ts";
import { credentialSecretFiles, tokenClientProperties, type trustStoreSecretFiles } from "../users/credentialFiles.ts";
import type { UserLoginSpec } from "../users/objects.ts";
import type { ClientConnection } from "./files.ts";

/** Takes over fields that the teams Job may have written before the team went back to being declared in a file. */
export const FORCE_PATCH_METADATA = { annotations: { "pulumi.com/patchForce": "true" } } as const;

interface Endpoint extends Pick<ClientConnection, "brokers" | "securityProtocol"> {
  readonly ca: StringInput | undefined;
  readonly trust: ReturnType<typeof trustStoreSecretFiles>;
}

/**
 * Returns the Secret if a team has users in this namespace. Each user gets `<user>.properties`, `<user>.username` and
 * `<user>.password`, and also `<user>.token.properties` if it has a ServiceAccount.
 */
export function teamCredentialsObjects(
  logins: readonly UserLoginSpec[],
  { brokers, securityProtocol: protocol, ca, trust }: Endpoint,
  metadata: Pick<KubernetesObjectSpec<"Secret">, "id" | "namespace" | "labels">,
): PlatformObject[] {
  const teamUsers = logins.flatMap(({ ofTeam, password, secret, byToken = false }) =>
    ofTeam === undefined || password === undefined ? [] : [{ ofTeam, secret, byToken, ...password }],
  );
  const [first] = teamUsers;
  if (first === undefined) return [];
  const addBootstrap = prependBootstrapServers(brokers);
  const keys = teamUsers.map(({ ofTeam, byToken, login: username, password }) => ({
    [`${ofTeam}.username`]: username,
    [`${ofTeam}.password`]: password,
    [`${ofTeam}.properties`]: addBootstrap(
      credentialSecretFiles({ username, password, brokers, protocol, ca })["client.properties"],
    ),
    ...(byToken
      ? { [`${ofTeam}.token.properties`]: addBootstrap(tokenClientProperties({ brokers, protocol, ca })) }
      : {}),
  }));
  const common: Record<string, StringInput> = {
    "bootstrap.servers": brokers,
    ...(ca === undefined ? {} : { "ca.crt": ca }),
    ...trust.text,
  };
  const stringData = Object.fromEntries([common, ...keys].flatMap((files) => Object.entries(files)));
  return [
    {
      kind: "Secret",
      ...metadata,
      ...FORCE_PATCH_METADATA,
      name: first.secret,
      body: { stringData, ...trust.binary },
    },
  ];
}

/**
 * Adds `bootstrap.servers` to a properties file. The platform's Secrets omit it, because the agent gets its brokers
 * separately and accepts no extra keys.
 */
export const prependBootstrapServers =
  (brokers: string) =>
  (properties: StringInput = ""): StringInput =>
    combineDeferredStrings(
      [properties],
      (text = "") => `${formatPropertyLine(["bootstrap.servers", brokers])}\n${text}`,
    );
