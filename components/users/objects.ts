/**
 * Users of a stack: a password for each generation that opens, and the files from which the agent brings credentials, rights
 * and limits in line on the brokers. Applications get their Secrets with the rest of what they need to connect.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { Acl } from "../../kafka/access/acl.ts";
import { type Credential, generations, loginOf } from "../../kafka/access/logins.ts";
import type { PlatformPasswords } from "../../kafka/access/platformLogins.ts";
import { secretName, teamSecret } from "../../kafka/access/secrets.ts";
import { renderUserFile, type UserQuotas, type UserState } from "../../kafka/access/userFile.ts";
import { tokenNames } from "../../kafka/security/tokens.ts";
import type { Labels } from "../shared/labels.ts";
import { learned, textOf } from "../shared/learned.ts";
import type { Issued, ObjectOf, PlatformObject } from "../shared/objects.ts";
import { shardTopics } from "../shared/shards.ts";
import { platformAcls } from "./platformAcls.ts";
import { KEY_FILE, teamKeySecret, teamPassword } from "./teamKey.ts";

export interface KafkaUsersArgs {
  /** Namespace of the platform. */
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Names of ConfigMap and Secret begin with it. */
  readonly prefix: string;
  /** Names of the Secrets of applications begin with it. */
  readonly clientPrefix: string;
  readonly users: Readonly<Record<string, UserArgs>>;
  /** Whether teams get users beside these: by a program that draws their passwords from the same key. Default false. */
  readonly sharesTeamKey?: boolean;
  /** The platform's own users: new storage knows them, a running cluster learns of others from the agent. */
  readonly platform: {
    readonly users: Readonly<Record<string, readonly LoginPassword[]>>;
    readonly passwords: PlatformPasswords;
    /** Rights of those that are no super users, beside the verification's. Default none. */
    readonly acls?: Readonly<Record<string, readonly Acl[]>>;
    /** Names that a part has logged in by which is off now. Default none. */
    readonly idle?: readonly string[];
  };
}

/** A name to log in with, and its password. */
export interface LoginPassword {
  readonly login: string;
  readonly password: pulumi.Input<string>;
}

export interface UserArgs {
  readonly acls: readonly Acl[];
  readonly quotas: UserQuotas;
  /** Entries that the owners of topics make, in their namespaces. Default none. */
  readonly lent?: readonly Acl[] | undefined;
  readonly credential: Credential;
  readonly namespaces: readonly string[];
  readonly state: UserState;
  /** ServiceAccounts whose pods log in by their tokens, as `namespace/name`. Default none. */
  readonly serviceAccounts?: readonly string[] | undefined;
  /** Clients of another issuer, as it names them. Default none. */
  readonly subjects?: readonly string[] | undefined;
  /** Whether there is a password. Default true. */
  readonly password?: boolean | undefined;
  /** Secret that has its passwords, by the name to log in with. Default: they are generated. */
  readonly passwordFrom?: string | undefined;
  /** The team that declares it. Default none. */
  readonly team?: string | undefined;
}

export interface UserLogin {
  readonly user: string;
  /** Its name within its team, where it has one: the Secret is that of all the team's users. */
  readonly ofTeam?: string;
  /** Name of its Secret. */
  readonly secret: string;
  /** Client namespaces that get the Secret. */
  readonly namespaces: readonly string[];
  /** Default: it has no password. */
  readonly password?: LoginPassword | undefined;
  /** Whether pods log in by their tokens. Default false. */
  readonly byToken?: boolean;
}

/** Where the agent finds the users: plain names, so that they can be part of a Job's pod. */
export interface UserSources {
  /** ConfigMaps with one key a user. */
  readonly files: readonly string[];
  /** Secret with one key a name to log in with. */
  readonly passwords: string;
}

export interface Users {
  readonly objects: readonly PlatformObject[];
  readonly sources: UserSources;
  /** Changes with the users and with the generations of their passwords; plain. */
  readonly subject: unknown;
  /** How each user that is there logs in, by the newest of its passwords; one that is locked will again. */
  readonly logins: readonly UserLogin[];
}

/** @param component its name, with which those of its passwords begin */
export function usersObjects(args: Omit<KafkaUsersArgs, "namespace">, component = "users"): Users {
  const { labels, prefix, platform, sharesTeamKey = false } = args;
  const drawn = new Set<string>();
  const draw = (id: string) => {
    drawn.add(id);
    return learned(`${component}-${id}`);
  };
  const hasTeams = sharesTeamKey || Object.values(args.users).some(({ team }) => team !== undefined);
  const teamKey = hasTeams ? draw("team-key") : undefined;
  const given: Issued[] = [];
  const passwordOf = (user: string, generation: number, { team, passwordFrom: secret }: UserArgs) => {
    const login = loginOf(user, generation);
    if (teamKey && team !== undefined) return textOf([teamKey], (key) => teamPassword(key, login, generation));
    if (secret === undefined) return draw(`${user}-${generation}`);
    given.push({ kind: "Issued", id: `given-${login}`, secret, key: login, by: "", isSecret: true });
    return learned(`${component}-given-${login}`);
  };

  const files: Record<string, string> = {};
  const passwords: Record<string, pulumi.Input<string>> = {};
  const logins: UserLogin[] = [];
  for (const [user, settings] of Object.entries(args.users)) {
    const { acls, quotas, lent = [], credential, namespaces, state, team } = settings;
    const isThere = state !== "absent";
    const accounts = isThere ? tokenNames(settings) : [];
    const own = (isThere && settings.password !== false ? generations(credential) : []).map((generation) => ({
      login: loginOf(user, generation),
      password: passwordOf(user, generation, settings),
    }));
    files[user] = renderUserFile({
      name: user,
      logins: own.map(({ login }) => login),
      accounts,
      state,
      acls,
      quotas,
      lent,
    });
    for (const { login, password } of own) passwords[login] = password;
    const [first] = own;
    const byToken = isThere && (settings.serviceAccounts ?? []).length > 0;
    if (!first && !byToken) continue;
    const ofTeam = team === undefined ? {} : { ofTeam: user.slice(team.length + 1) };
    const secret = team === undefined ? secretName(args.clientPrefix, user) : teamSecret(prefix);
    logins.push({ user, ...ofTeam, secret, namespaces, password: first, byToken });
  }
  for (const [user, open] of Object.entries(platform.users)) {
    const acls = platform.acls?.[user] ?? platformAcls(user);
    files[user] = renderUserFile({
      name: user,
      logins: open.map(({ login }) => login),
      state: "present",
      acls,
      quotas: {},
    });
    for (const { login, password } of open) passwords[login] = password;
  }
  // A stack may have a user of that name itself, for as long as no part does.
  const idle = (platform.idle ?? []).filter((user) => !Object.hasOwn(args.users, user));
  for (const user of idle)
    files[user] = renderUserFile({ name: user, logins: [], state: "absent", acls: [], quotas: {} });
  // Some two thousand users are more than one ConfigMap holds.
  const shards = shardTopics(Object.entries(files)).map((data, index): ObjectOf<"ConfigMap"> => {
    const end = index === 0 ? "" : `-${index + 1}`;
    return { kind: "ConfigMap", id: `files${end}`, name: `${prefix}-users${end}`, labels, body: { data } };
  });
  const secret = (id: string, name: string, stringData: Record<string, pulumi.Input<string>>) =>
    ({ kind: "Secret", id, name, labels, body: { stringData } }) as const;
  const sources = { files: shards.map(({ name }) => name), passwords: `${prefix}-user-passwords` };
  return {
    objects: [
      ...[...drawn].map((id) => ({ kind: "Password", id }) as const),
      ...given,
      ...(sharesTeamKey && teamKey ? [secret("team-key-file", teamKeySecret(prefix), { [KEY_FILE]: teamKey })] : []),
      ...shards,
      secret("passwords", sources.passwords, passwords),
    ],
    sources,
    subject: Object.fromEntries(
      Object.entries(files).map(([user, file]) => [
        user,
        { file, credential: args.users[user]?.credential ?? platform.passwords, from: args.users[user]?.passwordFrom },
      ]),
    ),
    logins,
  };
}
