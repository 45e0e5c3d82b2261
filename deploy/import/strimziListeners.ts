/** How clients connect to a Kafka of Strimzi, and what of it a stack has. */
import type { SecurityMode } from "../../kafka/security/modes.ts";
import type { Fields } from "./fields.ts";

export interface Listeners {
  readonly mode: SecurityMode;
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

interface Listener {
  readonly name: string;
  readonly port: string;
  readonly type: string;
  readonly tls: boolean;
  /** undefined where nobody logs in. */
  readonly login: string | undefined;
}

const INSIDE = ["internal", "cluster-ip"];
/** What a stack has in place of it: a password. */
const BY_NAME: readonly (string | undefined)[] = ["scram-sha-512", "tls"];
const OURS = "9092";

/** @param hasUsers whether some log in by name */
export function listenersOf(kafka: Fields, hasUsers: boolean): Listeners {
  const listeners = read(kafka);
  const logIn = listeners.filter(({ login }) => login !== undefined);
  const open = listeners.filter(({ login }) => login === undefined);
  const tls = (some: readonly Listener[]) => some.some((one) => one.tls);
  const mode = (): SecurityMode => {
    if (logIn.length > 0) return tls(logIn) ? "scram-tls" : "scram";
    // Encryption isn't given up for want of a login.
    if (hasUsers || (open.length > 0 && open.every((one) => one.tls))) return tls(open) ? "scram-tls" : "scram";
    return "plaintext";
  };
  const chosen = mode();
  const main = mainOf(listeners, chosen);
  return {
    mode: chosen,
    notes: listeners.flatMap((one) => {
      const why = leftOf(one, chosen, one === main);
      return why.length === 0 ? [] : [`listener ${one.name} (${one.type}, port ${one.port}): ${why.join("; ")}`];
    }),
    changes: [
      ...(main && main.port !== OURS
        ? [`clients connect to port ${OURS} (listeners.client.port), there to ${main.port}`]
        : []),
      ...(logIn.length === 0 && chosen !== "plaintext"
        ? ["clients log in, as security.mode has it; there they don't"]
        : []),
    ],
  };
}

/** The listener that the one for clients stands for. */
function mainOf(listeners: readonly Listener[], mode: SecurityMode): Listener | undefined {
  const inside = listeners.filter(({ type }) => INSIDE.includes(type));
  const fits = inside.filter(({ tls, login }) => tls === (mode === "scram-tls") && login !== "oauth");
  return fits.find(({ login }) => BY_NAME.includes(login)) ?? fits[0];
}

function leftOf({ type, tls, login }: Listener, mode: SecurityMode, isMain: boolean): string[] {
  return [
    ...(INSIDE.includes(type)
      ? []
      : ["clients outside the cluster need externalAccess, with addresses that the old cluster doesn't have"]),
    ...(login === "oauth" ? ["security.tokens has logins by tokens"] : []),
    ...(login === undefined || login === "oauth" || BY_NAME.includes(login)
      ? []
      : [`a login of type ${login} isn't known here`]),
    ...(!isMain && INSIDE.includes(type) && login !== "oauth" ? [otherOf(tls, login, mode)] : []),
  ];
}

function otherOf(tls: boolean, login: string | undefined, mode: SecurityMode): string {
  if (mode === "plaintext" && tls) return "security.mode scram-tls encrypts, with logins";
  if (mode !== "plaintext" && login === undefined) return "every client logs in here";
  return `clients have one listener, of security.mode ${mode}`;
}

function read(kafka: Fields): Listener[] {
  const listeners = kafka.at("listeners");
  if (listeners.isList) return kafka.list("listeners").map((one) => listenerOf(one, {}));
  // Up to 0.22: plain, tls and external, with ports of their own.
  const older = { plain: { port: "9092" }, tls: { port: "9093", tls: true }, external: { port: "9094", tls: true } };
  return Object.entries(older)
    .filter(([name]) => listeners.keys.includes(name))
    .map(([name, usual]) => {
      const one = listeners.at(name);
      if (one.keys.length === 0) one.take();
      return listenerOf(one, { name, ...usual });
    });
}

function listenerOf(one: Fields, usual: Partial<Listener>): Listener {
  const tls = one.text("tls");
  return {
    name: one.text("name") ?? usual.name ?? "",
    port: one.text("port") ?? usual.port ?? "",
    type: one.text("type") ?? "internal",
    tls: tls === undefined ? usual.tls === true : tls === "true",
    login: one.at("authentication").text("type"),
  };
}
