/** Finds the settings that let other pods use JMX without authentication, and thereby run code in a JVM. */

import type { Settings } from "../../../components/settings.ts";
import { jvmOptionsSettingOf } from "../../../components/shared/settings/jvm.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { findProperty, JMX_PROPERTY, LOOPBACK_JMX_FLAGS, splitJavaVariable } from "../../../kafka/java/arguments.ts";
import { type JvmArgument, listStackJvms, type StackJvm } from "../jvms.ts";

const LOOPBACK_HOST = /^(?:localhost|127(?:\.\d+){3}|\[?::1\]?)$/;

/** Returns the argument that determines a JMX property, with the property's value. */
function findJmxProperty(args: readonly JvmArgument[], key: string): (JvmArgument & { value: string }) | undefined {
  const argument = findProperty(args, `${JMX_PROPERTY}.${key}`);
  return argument && { ...argument, value: argument.flag.slice(argument.flag.indexOf("=") + 1) };
}

/** Java reads every value other than `true` as false. */
const isEnabled = (args: readonly JvmArgument[], key: string, byDefault: boolean): boolean =>
  (findJmxProperty(args, key)?.value ?? String(byDefault)).toLowerCase() === "true";

function findOpenPort(app: string, args: readonly JvmArgument[]): RuleFinding | undefined {
  const port = findJmxProperty(args, "port");
  const host = findJmxProperty(args, "host");
  const needsCertificate = isEnabled(args, "ssl", true) && isEnabled(args, "ssl.need.client.auth", false);
  const isProtected =
    isEnabled(args, "authenticate", true) || needsCertificate || LOOPBACK_HOST.test(host?.value ?? "");
  if (port?.path === undefined || isProtected) return undefined;
  const env = formatSettingPath(["additions", app, "env"]);
  const place = host?.path ?? jvmOptionsSettingOf(app) ?? `the variable JAVA_TOOL_OPTIONS in ${env}`;
  return {
    path: port.path,
    found: `JMX port ${port.value} without authentication`,
    expected: "a port that requires a login, or that only the pod itself can reach",
    remedy: `add ${LOOPBACK_JMX_FLAGS.join(" and ")} to ${place}, or require a login as docs/additions.md#jvm-flags shows`,
  };
}

/** The local connector never authenticates. This is only a warning, because a client must also guess a random object id. */
function findOpenLocalConnector(args: readonly JvmArgument[]): RuleFinding | undefined {
  const { flag, path, variable } = findJmxProperty(args, "local.only") ?? {};
  if (flag === undefined || path === undefined || isEnabled(args, "local.only", true)) return undefined;
  return {
    path,
    found: flag,
    expected: "no access from other pods to Java's local JMX connector, which has no authentication",
    remedy:
      variable === "SCHEMA_REGISTRY_JMX_PORT"
        ? `rename the variable ${variable} to JMX_PORT`
        : "remove the flag, which a JMX port does not need",
    severity: "warning",
  };
}

/** Returns the flags in the other added variables, which can reach Java through `EXTRA_ARGS` or a reference like `$(NAME)`. */
function flagsInOtherVariables(settings: Settings, { app, args }: StackJvm): JvmArgument[] {
  return (settings.additions[app]?.env ?? []).flatMap(({ name, value = "" }, index) => {
    if (args.some(({ variable }) => variable === name)) return [];
    const path = formatSettingPath(["additions", app, "env", index, "value"]);
    return (splitJavaVariable(name, value) ?? []).map((word) => ({ ...word, path, variable: name }));
  });
}

/** Whether a network policy, or flags that the stack file does not show, may protect the JVM's ports. */
const mayBeProtected = (settings: Settings, { app, args, image, hasHiddenFlags }: StackJvm): boolean =>
  settings.security.networkPolicies ||
  hasHiddenFlags ||
  image.origin === "custom" ||
  (settings.additions[app]?.envFrom ?? []).length > 0 ||
  findProperty(args, "com.sun.management.config.file") !== undefined;

export function findUnauthenticatedJmx(settings: Settings): RuleFinding[] {
  return listStackJvms(settings).flatMap((jvm): RuleFinding[] => {
    const { app, args } = jvm;
    const open = findOpenPort(app, args);
    if (open !== undefined && !mayBeProtected(settings, jvm)) return [open];
    const uncertain =
      open ?? findOpenPort(app, [...args, ...flagsInOtherVariables(settings, jvm)]) ?? findOpenLocalConnector(args);
    return uncertain === undefined ? [] : [{ ...uncertain, severity: "warning" }];
  });
}
