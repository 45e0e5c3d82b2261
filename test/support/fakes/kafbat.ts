/**
 * Stands in for the login of kafbat's UI. It reads the same config file, performs the OpenID Connect flow, and
 * authorizes by the roles in the file. It is modelled on OAuthSecurityConfig, OauthAuthorityExtractor and AccessContext
 * in kafbat 1.5.0.
 */
import assert from "node:assert/strict";
import { createPublicKey, verify, type webcrypto } from "node:crypto";
import { jwtClaims } from "../security/jwt.ts";

interface Permission {
  readonly resource: string;
  readonly value?: string;
  readonly actions: readonly string[];
}
interface Config {
  readonly auth: {
    readonly type: string;
    readonly oauth2: { readonly client: Readonly<Record<string, Client>> };
  };
  readonly rbac: {
    readonly roles: readonly {
      readonly name: string;
      readonly clusters: readonly string[];
      readonly subjects: readonly { readonly provider: string; readonly type: string; readonly value: string }[];
      readonly permissions: readonly Permission[];
    }[];
  };
}
interface Client {
  readonly clientId: string;
  readonly clientSecret: string;
  readonly issuerUri: string;
  readonly redirectUri: string;
  readonly scope: readonly string[];
  readonly customParams: Readonly<Record<string, string>>;
}

export class Kafbat {
  readonly #config: Config;
  readonly #client: Client;

  /** @param variables the pod's environment variables, to which the config file refers */
  constructor(file: unknown, variables: Readonly<Record<string, string>>) {
    const text = JSON.stringify(file).replaceAll(
      /\$\{(\w+)\}/g,
      (_, name: string) => variables[name] ?? assert.fail(name),
    );
    this.#config = JSON.parse(text) as Config;
    assert.equal(this.#config.auth.type, "OAUTH2");
    const [client] = Object.values(this.#config.auth.oauth2.client);
    assert.ok(client);
    this.#client = client;
  }

  /**
   * Logs a user in.
   * @param browser visits the issuer's URL, and returns the URL to which the issuer redirects
   * @returns the user's claims
   */
  async logIn(browser: (url: URL) => Promise<URL>): Promise<Record<string, unknown>> {
    const { clientId, clientSecret, issuerUri, redirectUri, scope } = this.#client;
    const found = await json(`${issuerUri}/.well-known/openid-configuration`);
    assert.equal(found["issuer"], issuerUri, "Spring refuses another one");
    const start = new URL(String(found["authorization_endpoint"]));
    const asked = { response_type: "code", client_id: clientId, redirect_uri: redirectUri, scope: scope.join(" ") };
    for (const [key, value] of Object.entries(asked)) start.searchParams.set(key, value);
    const back = await browser(start);
    assert.equal(`${back.origin}${back.pathname}`, redirectUri);
    const body = new URLSearchParams({
      grant_type: "authorization_code",
      code: back.searchParams.get("code") ?? "",
      redirect_uri: redirectUri,
    });
    const authorization = `Basic ${Buffer.from(`${clientId}:${clientSecret}`).toString("base64")}`;
    const { id_token: token } = await json(String(found["token_endpoint"]), {
      method: "POST",
      body,
      headers: { authorization },
    });
    const [head = "", claims = "", signature = ""] = String(token).split(".");
    const { keys } = (await json(String(found["jwks_uri"]))) as { keys: [webcrypto.JsonWebKey] };
    const key = createPublicKey({ key: keys[0], format: "jwk" });
    assert.ok(verify("sha256", Buffer.from(`${head}.${claims}`), key, Buffer.from(signature, "base64url")));
    return jwtClaims(String(token));
  }

  /**
   * Returns whether a user with these claims may perform an action on the named resource. Without `name`, the action
   * applies to the whole cluster.
   */
  allows(claims: Record<string, unknown>, cluster: string, resource: string, action: string, name?: string): boolean {
    const groups = (claims[this.#client.customParams["roles-field"] ?? ""] ?? []) as string[];
    const permissions = this.#config.rbac.roles
      .filter(({ clusters }) => clusters.includes(cluster))
      .filter(({ subjects }) =>
        subjects.some(
          ({ provider, type, value }) =>
            provider === "oauth" && type === "role" && groups.some((one) => one.toLowerCase() === value.toLowerCase()),
        ),
      )
      .flatMap((role) => role.permissions);
    return permissions.some(
      (one) =>
        one.resource === resource &&
        one.actions.includes(action) &&
        (name === undefined ? one.value === undefined : new RegExp(`^(?:${one.value ?? "(?!)"})$`).test(name)),
    );
  }
}

async function json(url: string, options: RequestInit = {}): Promise<Record<string, unknown>> {
  const answer = await fetch(url, options);
  assert.equal(answer.status, 200, `${url}: ${answer.status}`);
  return (await answer.json()) as Record<string, unknown>;
}
