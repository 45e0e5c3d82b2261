/** Recognizes values that are valid in other tools, such as `SASL_SSL` for `security.mode`. */

import {
  formatSettingPath,
  isJsonObject,
  type JsonObject,
  type SettingPathSegment,
} from "../../../components/shared/settings/path.ts";
import { isSettingPath, settingAcceptsValue } from "../schemaKeys.ts";
import { formatSetAdvice, securityModeAdvice } from "./brokerProperty.ts";
import { remedyForListeners } from "./chartKeys.ts";
import { remedyForClientCertificateValue } from "./clientCertificateKeys.ts";
import { remedyForListenerValue } from "./listenerKeys.ts";
import { listLoginAdvice } from "./loginKeys.ts";
import { remedyForLogLevelValue } from "./logLevels.ts";
import { remedyForSeveralDays, remedyForWindows } from "./windowKeys.ts";

/** Other tools' words for the values of settings that have a list of allowed words. */
const VALUE_SYNONYMS: readonly (readonly [written: RegExp, meant: string])[] = [
  [/^(?:false|off|disabled)$/, "none"],
  [/^(?:none|false|off)$/, "plaintext"],
  [/^(?:none|false|off)$/, "uncompressed"],
  [/^hard$/, "required"],
  [/^soft$/, "preferred"],
  [/^zk$/, "zookeeper"],
  [/^(?:ingress|tlsroute)$/, "gateway"],
  [/^(?:routes|openshift)$/, "route"],
  [/^(?:stopped|suspended|disabled)$/, "paused"],
  [/^(?:stopped|suspended|disabled)$/, "locked"],
];

/** Whether a setting accepts a word, but not just any word. */
const isWordOf = (path: readonly SettingPathSegment[], word: string): boolean =>
  settingAcceptsValue(path, word) && !settingAcceptsValue(path, `${word}x`);

const STRIMZI_JVM_KEY = /^(?:-Xm[sx]|-XX|gcLoggingEnabled|javaSystemProperties)$/;

/** Strimzi's `jvmOptions` is a mapping that also contains the heap size. */
function remedyForJvmMapping(section: string, options: JsonObject): string | undefined {
  if (!Object.keys(options).some((key) => STRIMZI_JVM_KEY.test(key))) return undefined;
  const list = "as a list, as in jvmOptions: [-XX:+UseNUMA, -Dname=value]";
  const heap = options["-Xmx"] ?? options["-Xms"];
  if (heap === undefined) return `write the flags ${list}`;
  const setHeap = formatSetAdvice(`${section}.heap`, heap);
  const hasOtherFlags = Object.keys(options).some((key) => !/^-Xm[sx]$/.test(key));
  return hasOtherFlags ? `${setHeap}, and write the other flags ${list}` : `remove it, and ${setHeap}`;
}

/** Strimzi's `autoRestart` is a mapping, which switches restarts on unless it has `enabled: false`. */
function remedyForAutoRestartMapping({ enabled, ...limits }: JsonObject): string {
  const keys = Object.keys(limits);
  const flag = `write autoRestart: ${enabled !== false}`;
  return keys.length === 0 ? flag : `${flag}; there is no setting for ${keys.join(" or ")}`;
}

/** Returns the advice for a value in the form of another tool, or `undefined`. */
export function remedyForOtherToolsValue(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const name = formatSettingPath(path);
  if (name === "listeners" && (Array.isArray(value) || typeof value === "string")) return remedyForListeners(value);
  if (
    /^maintenance(?:\.windows(?:\[\d+\])?)?$/.test(name) &&
    [value].flat().some((item) => typeof item === "string" && /[*:]/.test(item))
  )
    return remedyForWindows(value);
  const forDays =
    path[0] === "maintenance" && path[3] === "days" && typeof value === "string" && remedyForSeveralDays(value);
  if (typeof forDays === "string") return forDays;
  if (/^\w+\.jvmOptions$/.test(name) && isJsonObject(value)) return remedyForJvmMapping(String(path[0]), value);
  if (
    path.at(-1) === "autoRestart" &&
    isJsonObject(value) &&
    settingAcceptsValue(path, true) &&
    !path.includes("config")
  )
    return remedyForAutoRestartMapping(value);
  const forListener = remedyForListenerValue(path, value) ?? remedyForClientCertificateValue(path, value);
  if (forListener !== undefined) return forListener;
  if (path[1] === "logLevels") return remedyForLogLevelValue(path[2]?.toString(), value);
  if (path[0] === "users" && path[3] === "passwordFrom" && isJsonObject(value))
    return `write only the name of a Secret in the platform's namespace that has the password under the key ${path[2]}`;
  // `plain` is more likely short for plaintext than the name of the SASL mechanism.
  const logins = name === "security.mode" && value !== "plain" ? listLoginAdvice("mode", value) : [];
  if (logins.length > 0) return ["set security.mode=scram-tls", ...logins].join("; ");
  if (/^security\.(?:alongside\.)?mode$/.test(name) && typeof value === "string" && /ssl|tls|sasl/i.test(value))
    return securityModeAdvice(value.replaceAll("-", " ")).replace("security.mode", name);
  const word = typeof value === "string" || typeof value === "boolean" ? String(value).toLowerCase() : "";
  const synonym = VALUE_SYNONYMS.find(([written, meant]) => written.test(word) && isWordOf(path, meant))?.[1];
  if (synonym !== undefined) return `did you mean ${synonym}?`;
  if (value === 0 && path.length === 2 && path[1] === "replicas" && isSettingPath([path[0] ?? "", "enabled"]))
    return `remove it, and set ${path[0]}.enabled=false`;
  if (name === "environment" && typeof value === "object" && value !== null)
    return "write Kafka's properties in kafka.config, and move other variables to additions.kafka.env";
  return undefined;
}
