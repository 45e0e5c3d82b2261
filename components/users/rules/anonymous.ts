/** Rules for listeners without authentication. Only the network and the anonymous user's ACLs protect such a listener. */

import {
  isAnonymousListener,
  listAdditionalListeners,
  listAnonymousListeners,
} from "../../../kafka/additionalListeners.ts";
import { DEFAULT_PRINCIPAL_BUILDER } from "../../../kafka/pluginClasses.ts";
import { TLS_OPTION_KEYS } from "../../../kafka/security/listenerOptions.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

const PRINCIPAL_BUILDER_KEY = "principal.builder.class";

function exposureFindings({ listeners, security }: Settings): RuleFinding[] {
  return listAnonymousListeners(listeners).flatMap((listener): RuleFinding[] => {
    const path = (key: string) => listenerSettingPath(listener, key);
    if (listener.type !== "internal") {
      return [
        {
          path: path("type"),
          found: `${listener.type}, with authentication: none`,
          expected: "internal",
          remedy: `set ${path("type")}=internal, or remove ${path("authentication")}`,
        },
      ];
    }
    const withoutPolicies = {
      path: "security.networkPolicies",
      found: `false, with ${path("authentication")}=none`,
      expected: "true, because otherwise every pod can connect",
      remedy: "set security.networkPolicies=true",
    };
    const withoutNamespaces = {
      path: path("namespaces"),
      found: "no list, with authentication: none",
      expected: "the namespaces whose pods may connect without a login",
      remedy: `set ${path("namespaces")}="[<namespace>]"`,
    };
    return [
      ...(security.networkPolicies ? [] : [withoutPolicies]),
      ...(listener.namespaces === undefined ? [withoutNamespaces] : []),
    ];
  });
}

function privilegeFindings({ listeners, security, kafka }: Settings): RuleFinding[] {
  const [listener] = listAnonymousListeners(listeners);
  if (listener === undefined) return [];
  const path = listenerSettingPath(listener);
  const superUser = {
    path: "security.alongside",
    found: `mode plaintext, with ${path}`,
    expected: "no plaintext mode, because the anonymous user is a super user while that mode's listeners are open",
    remedy: `remove ${path} until \`${commandLine("migrate <stack> security")}\` has closed the plaintext listeners`,
  };
  const builder = kafka.config[PRINCIPAL_BUILDER_KEY] ?? DEFAULT_PRINCIPAL_BUILDER;
  const otherPrincipal = {
    path: formatSettingPath(["kafka", "config", PRINCIPAL_BUILDER_KEY]),
    found: `${builder}, with ${path}`,
    expected: "no value, because the class could turn an anonymous client into any user",
    remedy: `remove it, or remove ${path}`,
  };
  return [
    ...(security.alongside?.mode === "plaintext" ? [superUser] : []),
    ...(builder === DEFAULT_PRINCIPAL_BUILDER ? [] : [otherPrincipal]),
  ];
}

function conflictFindings({ listeners }: Settings): RuleFinding[] {
  return listAdditionalListeners(listeners).flatMap((listener): RuleFinding[] => {
    const path = (key: string) => listenerSettingPath(listener, key);
    if (!isAnonymousListener(listener)) {
      const unencrypted = {
        path: path("tls"),
        found: "false, on a listener with authentication",
        expected: "TLS, which only a listener with authentication: none can do without",
        remedy: `remove ${path("tls")}`,
      };
      return listener.tls === false ? [unencrypted] : [];
    }
    const tlsKeys = listener.tls === false ? (["certificate", ...TLS_OPTION_KEYS] as const) : [];
    return (["clientCa", ...tlsKeys] as const)
      .filter((key) => listener[key] !== undefined)
      .map((key) => {
        const [other, value] = key === "clientCa" ? ["authentication", "none"] : ["tls", "false"];
        return {
          path: path(key),
          found: `a value, with ${other}: ${value}`,
          expected: "only one of the two",
          remedy: `remove ${path(key)}, or remove ${path(other)}`,
        };
      });
  });
}

export const ANONYMOUS_ACCESS_RULES: readonly SettingsRule[] = [
  {
    id: "anonymous-listener-exposed",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A listener without authentication must be internal and must list its `namespaces`, and network policies must be enabled.",
    check: exposureFindings,
  },
  {
    id: "anonymous-user-privileged",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A stack with a listener without authentication must not have settings that give the listener's clients more than the roles in `users.anonymous`.",
    check: privilegeFindings,
  },
  {
    id: "listener-security-conflict",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A listener with authentication must use TLS. A listener without authentication must not have `clientCa`, and a listener without TLS must not have TLS settings.",
    check: conflictFindings,
  },
  {
    id: "anonymous-access-unused",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A listener without authentication and the roles in `users.anonymous` should be set together, because neither has an effect alone.",
    check: ({ users: { anonymous } }, { parsed }) => {
      const withoutRoles = {
        path: "users.anonymous.roles",
        found: "none, with a listener that has authentication: none",
        expected: "at least one role, because otherwise the listener's clients can neither write nor read",
        remedy: "write roles, such as [{ role: consumer, topics: [<topic>], groups: [<group>] }]",
      };
      const withoutListener = {
        path: "users.anonymous",
        found: "settings, but no listener with authentication: none",
        expected: "a listener for anonymous clients",
        remedy: "remove it, or add such a listener to listeners.additional (docs/listeners.md)",
      };
      if (anonymous) return anonymous.grants.length === 0 ? [withoutRoles] : [];
      return parsed.users.anonymous ? [withoutListener] : [];
    },
  },
];
