/** The rules for the authentication of the workers' REST API. They cover both Kafka Connect and MirrorMaker 2. */

import { enabledSecurityModes } from "../../kafka/security/modes.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import type { BaseSettings, ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, PRODUCTION_ONLY_WARNING } from "../shared/rule.ts";
import { SHARED_SERVICES } from "../shared/services.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { JAAS_CONFIG_PROPERTY } from "./authentication.ts";
import { hasWorkers, WORKER_GROUPS, type WorkerGroupSettings } from "./autoRestart.ts";
import { type RestAuthenticationSettings, requiresRestLogin, sectionsWithRestLogin } from "./config/restLogin.ts";
import { connectWorkerTopicNames } from "./config/workers.ts";

type Section = WorkerGroupSettings &
  RestAuthenticationSettings & { readonly jvmOptions?: readonly string[] | undefined };

export interface AuthenticationSettingsView extends BaseSettings {
  readonly connect: Section & { readonly config: Readonly<Record<string, string>> };
  readonly mirrorMaker: Section;
  readonly ksqldb: {
    readonly enabled: boolean;
    readonly reads: readonly string[];
    readonly namespaces: readonly string[];
  };
  readonly ui: { readonly enabled: boolean; readonly login: string | null; readonly oidc?: unknown };
}

/** The worker properties that open a way around the login, each with its harmless value. */
const BYPASSING_PROPERTIES = [
  { key: "admin.listeners", harmless: "", why: "Kafka does not apply the login to admin listeners" },
  {
    key: "connect.protocol",
    harmless: "sessioned",
    why: "only this protocol signs the requests between workers, which need no login",
  },
] as const;

function findBypassingProperties({ connect }: AuthenticationSettingsView): RuleFinding[] {
  if (!requiresRestLogin(connect)) return [];
  return BYPASSING_PROPERTIES.flatMap(({ key, harmless, why }) => {
    const value = connect.config[key];
    if (value === undefined || value.trim().toLowerCase() === harmless) return [];
    const expected = `${harmless || "no value"} with connect.authentication, because ${why}`;
    return [{ path: `connect.config["${key}"]`, found: value, expected, remedy: "remove it" }];
  });
}

const findJaasFlags = (stack: AuthenticationSettingsView): RuleFinding[] =>
  sectionsWithRestLogin(stack).flatMap((section) =>
    (stack[section].jvmOptions ?? [])
      .filter((flag) => flag.split("=")[0] === `-D${JAAS_CONFIG_PROPERTY}`)
      .map((flag) => ({
        path: `${section}.jvmOptions`,
        found: flag,
        expected: `no JAAS file with ${section}.authentication, because it would replace the file with the REST API's login`,
        remedy: `remove the flag, or set ${section}.authentication=false`,
      })),
  );

/** The workers accept task configs without a login if the request is signed with a key from their config topic. */
function findExposedSigningKeys(stack: AuthenticationSettingsView): RuleFinding[] {
  const { security, ksqldb, ui } = stack;
  const topics = sectionsWithRestLogin(stack).map(
    (section) => connectWorkerTopicNames(SHARED_SERVICES[section].app).configs,
  );
  const exposes = (exposed: readonly string[]): string =>
    `can read ${exposed.join(" and ")}, which is enough to reconfigure the connectors' tasks without the workers' login.`;
  // Without this setting, no deployment checks that Kubernetes enforces the policies that protect ksqlDB and the UI.
  const unenforced = security.networkPolicies ? undefined : "security.networkPolicies=false";
  const findings: RuleFinding[] = [];
  const readable = topics.filter((topic) => ksqldb.reads.includes("*") || ksqldb.reads.includes(topic));
  const access = ksqldb.namespaces.length > 0 ? `ksqldb.namespaces=${JSON.stringify(ksqldb.namespaces)}` : unenforced;
  if (ksqldb.enabled && readable.length > 0 && access !== undefined)
    findings.push({
      message: `Every pod that reaches ksqlDB ${exposes(readable)}`,
      path: "ksqldb.reads",
      found: `${JSON.stringify(ksqldb.reads)}, with ${access}`,
      expected: "only the topics of your applications",
      remedy: "list only the topics that your statements read in ksqldb.reads",
    });
  if (ui.enabled && ui.login === null && !ui.oidc && unenforced !== undefined)
    findings.push({
      message: `Every pod that reaches the web UI ${exposes(topics)}`,
      path: "ui.login",
      found: `null, with ${unenforced}`,
      expected: "the name of a Secret with username and password",
      remedy: "set ui.login=<secret>, or security.networkPolicies=true",
    });
  return findings;
}

function findOtherWaysIn(stack: AuthenticationSettingsView): RuleFinding[] {
  const sections = sectionsWithRestLogin(stack);
  if (sections.length === 0) return [];
  if (!enabledSecurityModes(stack).includes("plaintext")) return findExposedSigningKeys(stack);
  return [
    {
      message: "Every client of the brokers can change connectors without a login, by writing to the workers' topics.",
      path: stack.security.mode === "plaintext" ? "security.mode" : "security.alongside",
      found: `plaintext, with ${sections.map((section) => `${section}.authentication`).join(" and ")}`,
      expected: "scram or scram-tls",
      remedy: `set security.mode=scram-tls in a new stack, or move a running stack with \`${commandLine("migrate <stack> security")}\``,
    },
  ];
}

export const REST_AUTHENTICATION_RULES: readonly ComponentRule<AuthenticationSettingsView>[] = [
  {
    id: "connect-authentication-conflict",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Workers with `authentication` must not have admin listeners, an unsigned `connect.protocol` or another JAAS file, because each of these bypasses or breaks the login.",
    check: (stack) => [...findBypassingProperties(stack), ...findJaasFlags(stack)],
  },
  {
    id: "connect-authentication-bypassed",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If workers have `authentication`, the brokers should require a login too, and neither ksqlDB nor the web UI should show the workers' config topic to anonymous clients. Otherwise clients can change connectors without the password.",
    check: findOtherWaysIn,
  },
  {
    id: "prod-connect-without-authentication",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production, the REST API of Kafka Connect and MirrorMaker 2 should require a login, unless the stack enables `security.networkPolicies`. Only then does a deployment check that Kubernetes enforces the policy that protects the API.",
    check: (stack) =>
      WORKER_GROUPS.filter(
        (section) =>
          hasWorkers(stack[section]) && !requiresRestLogin(stack[section]) && !stack.security.networkPolicies,
      ).map((section) => ({
        message: "If the Kubernetes cluster does not enforce network policies, every pod can change the connectors.",
        path: `${section}.authentication`,
        found: "false, with security.networkPolicies=false",
        expected: "true",
        remedy: `set ${section}.authentication=true`,
      })),
  },
];
