/**
 * Access control for kafbat's UI. Users log in at an OIDC issuer, and the groups that it reports decide what they can
 * see. The config follows the classes in io.kafbat.ui.config.auth and io.kafbat.ui.model.rbac of release 1.5.0.
 */

export interface UiOidcSettings {
  /** The issuer's URL. The UI reads `<issuer>/.well-known/openid-configuration` at startup. */
  readonly issuer: string;
  readonly clientId: string;
  /** The URL at which users open the UI, including its path. */
  readonly url: string;
  readonly scopes: readonly string[];
  /** The claim that lists a user's groups. */
  readonly claim: string;
  /** The topics that each group can see. */
  readonly groups: Readonly<Record<string, UiTopicSelection>>;
}

export interface UiTopicSelection {
  /** The topic names. `*` stands for all topics. */
  readonly topics?: readonly string[] | undefined;
  readonly prefixes?: readonly string[] | undefined;
}

/** The environment variable from which the config file reads the client secret. */
export const OIDC_CLIENT_SECRET_VARIABLE = "OIDC_CLIENT_SECRET";
/** The client's name in the UI. It is also the last segment of the redirect URI. */
const OIDC_CLIENT_NAME = "oidc";

export const oidcRedirectUri = (url: string): string =>
  `${url.replace(/\/$/, "")}/login/oauth2/code/${OIDC_CLIENT_NAME}`;

/**
 * Returns the UI's config as the content of a file, because environment variables cannot express a parameter name with
 * a hyphen.
 * @param cluster the cluster's name in the UI
 */
export const kafbatAccessConfig = (
  cluster: string,
  { issuer, clientId, url, scopes, claim, groups }: UiOidcSettings,
): unknown => ({
  auth: {
    type: "OAUTH2",
    oauth2: {
      client: {
        [OIDC_CLIENT_NAME]: {
          provider: "oauth",
          clientId,
          clientSecret: `\${${OIDC_CLIENT_SECRET_VARIABLE}}`,
          clientName: "OpenID Connect",
          issuerUri: issuer,
          scope: scopes,
          authorizationGrantType: "authorization_code",
          redirectUri: oidcRedirectUri(url),
          customParams: { type: "oauth", "roles-field": claim },
        },
      },
    },
  },
  rbac: {
    roles: Object.entries(groups).map(([group, selection]) => ({
      name: group,
      clusters: [cluster],
      subjects: [{ provider: "oauth", type: "role", value: group }],
      permissions: permissions(selection),
    })),
  },
});

/**
 * Returns read-only permissions. Consumer groups and schemas are matched by topic name, because they are usually named
 * after their topics. Resources without a name are only visible to users who can see all topics.
 */
function permissions({ topics = [], prefixes = [] }: UiTopicSelection): unknown[] {
  const all = topics.includes("*");
  const names = [...topics.map(escapeDots), ...prefixes.map((prefix) => `${escapeDots(prefix)}.*`)];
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

/** Escapes dots, the only character in Kafka names that is special in a regular expression. */
const escapeDots = (name: string): string => name.replaceAll(".", "\\.");
