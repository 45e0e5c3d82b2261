/** The rules for the authentication of the workers' REST API. They cover both Kafka Connect and MirrorMaker 2. */

import { enabledSecurityModes } from "../../kafka/security/modes.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import type { BaseSettings, ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, PRODUCTION_ONLY_WARNING } from "../shared/rule.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { JAAS_CONFIG_PROPERTY } from "./authentication.ts";
import { hasWorkers, WORKER_GROUPS, type WorkerGroupSettings } from "./autoRestart.ts";
import { type RestAuthenticationSettings, requiresRestLogin, sectionsWithRestLogin } from "./config/restLogin.ts";

type Section = WorkerGroupSettings &
  RestAuthenticationSettings & { readonly jvmOptions?: readonly string[] | undefined };

interface AuthenticationSettingsView extends BaseSettings {
  readonly connect: Section & { readonly config: Readonly<Record<string, string>> };
  readonly mirrorMaker: Section;
  readonly ksqldb: { readonly enabled: boolean; readonly namespaces: readonly string[] };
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

function findOtherWaysIn(stack: AuthenticationSettingsView): RuleFinding[] {
  const { security, connect, ksqldb } = stack;
  const sections = sectionsWithRestLogin(stack);
  const findings: RuleFinding[] = [];
  if (sections.length > 0 && enabledSecurityModes(stack).includes("plaintext"))
    findings.push({
      message: "Every client of the brokers can change connectors without a login, by writing to the workers' topics.",
      path: security.mode === "plaintext" ? "security.mode" : "security.alongside",
      found: `plaintext, with ${sections.map((section) => `${section}.authentication`).join(" and ")}`,
      expected: "scram or scram-tls",
      remedy: `set security.mode=scram-tls in a new stack, or move a running stack with \`${commandLine("migrate <stack> security")}\``,
    });
  if (requiresRestLogin(connect) && ksqldb.enabled && ksqldb.namespaces.length > 0)
    findings.push({
      message: "ksqlDB has no authentication, and creates and drops connectors for every client that reaches it.",
      path: "ksqldb.namespaces",
      found: `${JSON.stringify(ksqldb.namespaces)}, with connect.authentication`,
      expected: "only namespaces whose pods may manage connectors",
      remedy: "set ksqldb.namespaces=[], unless you trust these namespaces",
    });
  return findings;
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
      "If workers have `authentication`, the brokers should require a login too, and ksqlDB should be closed to other namespaces. Otherwise clients can change connectors without the password.",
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
