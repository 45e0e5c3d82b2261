/**
 * Checks that a client that follows the shared DNS name can use the standby with the port and the password that it uses
 * for the source. Only the commands that move no clients run this check, so it never stands in the way of a failover.
 */
import { describeError } from "../../../kafka/client/retry.ts";
import { NODE_PORT_RANGE } from "../../../kafka/listeners.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { FailoverContext } from "./failoverContext.ts";
import { comparePasswords } from "./passwords.ts";
import { readAdvertisedPorts } from "./sharedHost.ts";

export interface ClientAccessFinding {
  readonly subject: "port" | "passwords";
  /** `unchecked` means that the check failed, and `skipped` that it cannot apply to the clusters or to some users. */
  readonly result: "same" | "different" | "unchecked" | "skipped";
  readonly message: string;
}

type Finding = Omit<ClientAccessFinding, "subject">;

const MARKS: Readonly<Record<Finding["result"], string>> = { same: " ", different: "x", unchecked: "x", skipped: "!" };
const SHOWN_LOGINS = 20;
const PASSWORD_STEPS = 'follow "Use the same passwords" in docs/failover-by-name.md';

export const isClientAccessProblem = ({ result }: ClientAccessFinding): boolean => MARKS[result] === "x";

/** Kafka does not show the type of a listener, so with a single broker only the port's range can point to a node port. */
const seemsToUseNodePorts = (ports: readonly string[]): boolean =>
  ports.length === 1
    ? Number(ports[0]) >= NODE_PORT_RANGE.first && Number(ports[0]) <= NODE_PORT_RANGE.last
    : new Set(ports).size > 1;

async function checkPort({ flow, from, to, retry }: FailoverContext): Promise<Finding[]> {
  const [source, target] = [
    await readAdvertisedPorts(from, flow.from, retry()),
    await readAdvertisedPorts(to, flow.to, retry()),
  ];
  for (const [name, ports] of [[flow.from, source] as const, [flow.to, target] as const]) {
    if (ports.length > 0 && !seemsToUseNodePorts(ports)) continue;
    const why =
      ports.length === 0
        ? `${name} has no listener from externalAccess`
        : `${name} appears to use node ports. Check that both stacks have the same externalAccess.nodePorts.bootstrap`;
    return [{ result: "skipped", message: `client port not checked, because ${why}` }];
  }
  const [expected, found] = [source[0] ?? "", target[0] ?? ""];
  if (found === expected) return [{ result: "same", message: `both clusters have the client port ${found}` }];
  const message = `${flow.to} has the client port ${found}, expected ${expected} as at ${flow.from}. Deploy the stack of ${flow.to} with externalAccess.advertisedPort=${expected}, and override the rule external-access-removed in allowUnsafe, because the port changes for its clients`;
  return [{ result: "different", message }];
}

async function checkPasswords({ flow, from, copiers, passwords }: FailoverContext): Promise<Finding[]> {
  if (passwords?.isAccepted === undefined) {
    const login = passwords?.lacksTls
      ? `MirrorMaker connects to ${flow.from} without TLS, whereas the clients of ${flow.to} use TLS`
      : `MirrorMaker does not log in to ${flow.from} with SCRAM-SHA-512`;
    const why = passwords ? login : `${flow.to} has no users with passwords`;
    return [{ result: "skipped", message: `passwords not checked, because ${why}` }];
  }
  const source = { cluster: from, mirrorLogin: copiers.from.replace(/^User:/, "") };
  const comparison = await comparePasswords(source, passwords.readUsers(), passwords.isAccepted);
  const { equal, rejected, missing, leftBehind, notCopied, isListed, unchecked } = comparison;
  const findings: Finding[] = [];
  const add = (result: Finding["result"], message: string): number => findings.push({ result, message });
  if (equal > 0) add("same", `both clusters have the same password for ${pluralize(equal, "login")}`);
  if (rejected.length > 0)
    add(
      "different",
      `${flow.from} rejects the password that ${flow.to} has for ${summarizeList(rejected, SHOWN_LOGINS)}. To copy a password, ${PASSWORD_STEPS}`,
    );
  if (missing.length > 0)
    add(
      "different",
      `${flow.to} has no password for ${summarizeList(missing, SHOWN_LOGINS)}, which can log in to ${flow.from}. Give the user the same credential, password and state settings in both stacks, and ${PASSWORD_STEPS}`,
    );
  if (unchecked)
    add("unchecked", `passwords of ${pluralize(unchecked.count, "login")} not checked: ${unchecked.reason}`);
  if (leftBehind.length > 0)
    add(
      "skipped",
      `clients cannot follow the name as ${summarizeList(leftBehind, SHOWN_LOGINS)}, because these users belong to a team or are not declared at ${flow.to}`,
    );
  if (notCopied.length > 0)
    add(
      "skipped",
      `passwords of ${summarizeList(notCopied, SHOWN_LOGINS)} not checked, because these users have no passwordFrom at ${flow.to}. If their clients follow the name, ${PASSWORD_STEPS}`,
    );
  if (!isListed)
    add(
      "skipped",
      `${flow.from} does not list its logins, because ${source.mirrorLogin} lacks Describe on the cluster. Logins that exist only there are not reported`,
    );
  if (findings.length === 0) add("skipped", "passwords not checked, because the clusters have no login in common");
  return findings;
}

/**
 * Prints and returns the findings. There are none unless clients fail over by name to the stack's own cluster.
 * @param isSourceReachable whether the source cluster answers
 */
export async function reportClientAccess(
  failover: FailoverContext,
  here: string | undefined,
  isSourceReachable: () => Promise<boolean>,
): Promise<ClientAccessFinding[]> {
  const { flow, sharedHost, out } = failover;
  if (sharedHost === undefined || flow.to !== here || flow.prefix !== "") return [];
  const isReachable = await isSourceReachable();
  const findings: ClientAccessFinding[] = [];
  for (const [subject, title, check] of [
    ["port", "client port", checkPort],
    ["passwords", "passwords", checkPasswords],
  ] as const) {
    const unchecked = (reason: string): Finding[] => [
      { result: "unchecked", message: `${title} not checked: ${reason}` },
    ];
    const found = isReachable
      ? await check(failover).catch((error: unknown) => unchecked(describeError(error)))
      : unchecked(`${flow.from} does not answer`);
    findings.push(...found.map((finding) => ({ subject, ...finding })));
  }
  for (const finding of findings)
    (isClientAccessProblem(finding) ? out.error : out.line)(`${MARKS[finding.result]} ${finding.message}`);
  return findings;
}
