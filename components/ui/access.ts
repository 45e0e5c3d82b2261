/**
 * Who sees what in kafbat's UI: people log in at an OIDC issuer, and the groups that it says of them decide. Source: the classes below
 * io.kafbat.ui.config.auth and io.kafbat.ui.model.rbac of its release 1.5.0.
 */

export interface UiOidc {
  /** Its document at `<issuer>/.well-known/openid-configuration` is read when the UI starts. */
  readonly issuer: string;
  readonly clientId: string;
  /** Where people open the UI, its path included. */
  readonly url: string;
  readonly scopes: readonly string[];
  /** Claim with the groups of a person. */
  readonly claim: string;
  /** Group → the topics that it sees. */
  readonly groups: Readonly<Record<string, TopicChoice>>;
}

export interface TopicChoice {
  /** `*` is every one. */
  readonly topics?: readonly string[] | undefined;
  readonly prefixes?: readonly string[] | undefined;
}

/** Variable that the file takes the client's secret from. */
export const CLIENT_SECRET = "OIDC_CLIENT_SECRET";
/** Name of the client in the UI, which is the end of the address that the issuer sends people back to. */
const CLIENT = "oidc";

export const redirectUri = (url: string): string => `${url.replace(/\/$/, "")}/login/oauth2/code/${CLIENT}`;

/** The UI's configuration as a file: variables cannot name a parameter with a hyphen. @param cluster what the UI calls it */
export const uiAccess = (cluster: string, { issuer, clientId, url, scopes, claim, groups }: UiOidc): unknown => ({
  auth: {
    type: "OAUTH2",
    oauth2: {
      client: {
        [CLIENT]: {
          provider: "oauth",
          clientId,
          clientSecret: `\${${CLIENT_SECRET}}`,
          clientName: "OpenID Connect",
          issuerUri: issuer,
          scope: scopes,
          authorizationGrantType: "authorization_code",
          redirectUri: redirectUri(url),
          customParams: { type: "oauth", "roles-field": claim },
        },
      },
    },
  },
  rbac: {
    roles: Object.entries(groups).map(([group, choice]) => ({
      name: group,
      clusters: [cluster],
      subjects: [{ provider: "oauth", type: "role", value: group }],
      permissions: permissions(choice),
    })),
  },
});

/** Reading alone. Groups and schemas go by the names of topics, as they usually do; what has no name is for those who see everything. */
function permissions({ topics = [], prefixes = [] }: TopicChoice): unknown[] {
  const all = topics.includes("*");
  const names = [...topics.map(quoted), ...prefixes.map((prefix) => `${quoted(prefix)}.*`)];
  const value = all ? ".*" : `(${names.join("|")})`;
  return [
    { resource: "topic", value, actions: ["view", "messages_read", "analysis_view"] },
    { resource: "consumer", value, actions: ["view"] },
    { resource: "schema", value: all ? value : `${value}(-key|-value)?`, actions: ["view"] },
    ...(all
      ? [
          { resource: "clusterconfig", actions: ["view"] },
          { resource: "connect", value, actions: ["view"] },
          { resource: "acl", actions: ["view"] },
        ]
      : []),
  ];
}

/** Kafka's names have no other letter that patterns read. */
const quoted = (name: string): string => name.replaceAll(".", "\\.");
