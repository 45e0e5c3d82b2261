/** Command line of the roles that run around a change of the brokers: `preflight`, `settle`, `reassign`, `grow`. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Cluster, ClusterOptions } from "../../kafka/client/connection.ts";
import type { WantedVoters } from "../../kafka/client/voters.ts";
import { PHASES, type Phase } from "../../kafka/coordination.ts";
import { METADATA_LEVELS } from "../../kafka/features.ts";
import { durationMs, quantityBytes } from "../../kafka/values/units.ts";
import type { ExitCode } from "../shared/runtime/exit.ts";
import type { Common } from "../shared/runtime/options.ts";
import type { Output } from "../shared/runtime/output.ts";
import { parseWanted, type Wanted } from "./volumes/claims.ts";

/** What the command line does for each role. */
export interface RoleContext {
  /** Runs a role's body and keeps its exit code. */
  readonly runAction: (options: Common, body: (out: Output) => Promise<ExitCode>) => Promise<void>;
  readonly connected: <T>(
    options: Common,
    body: (cluster: Cluster, clusterOptions: ClusterOptions) => Promise<T>,
  ) => Promise<T>;
  readonly positiveInteger: (text: string) => number;
  /** Reads `host:port`, separated by commas. */
  readonly addresses: (text: string) => string[];
  readonly env: NodeJS.ProcessEnv;
}

interface Growth extends Common {
  readonly replicas: number;
  readonly throttle: number | null;
}
interface Preflight extends Growth {
  readonly discovery?: string;
  readonly leaving?: string;
  readonly former?: number;
  readonly phase?: Phase;
  readonly clusterId?: string;
  readonly voters?: readonly number[];
  readonly dynamicQuorum: boolean;
  readonly leavingVoter?: string;
  readonly reads?: string;
  readonly members?: readonly string[];
  readonly checks: boolean;
  readonly wait: number;
  readonly grace: number;
}

const FOUR_HOURS = 4 * 3_600_000;

export function addGrowthRoles(
  role: (name: string, timeout: number) => Command,
  { runAction, connected, positiveInteger, addresses, env }: RoleContext,
): void {
  const growth = (name: string) =>
    role(name, FOUR_HOURS)
      .requiredOption("--replicas <n>", "brokers that there are to be: ids 0 to n - 1", positiveInteger)
      .option(
        "--throttle <rate>",
        "replication throttle of each broker, per second, such as 50Mi, or unlimited",
        rate,
        null,
      );

  growth("preflight")
    .description("Before brokers change: a rolling restart is safe, and brokers to be removed have no replicas")
    .option("--discovery <name>", "a name with addresses where brokers exist; without any there is no cluster yet")
    .option("--leaving <name>", "the first broker beyond --replicas; its address tells that brokers are about to go")
    .option("--former <n>", "brokers that there were, where the change leaves fewer", positiveInteger)
    .option("--cluster-id <id>", "id of the stack's own cluster; no other one is touched")
    .option("--voters <ids>", "node ids of the KRaft voters after the change, separated by commas", ids)
    .option("--leaving-voter <name>", "the first controller beyond --voters; its address tells that some are to leave")
    .option("--dynamic-quorum", "voters can join and leave; those that are not among --voters leave now", false)
    .addOption(new Option("--phase <phase>", "the coordination.phase that the change leads to").choices(PHASES))
    .addOption(
      new Option("--reads <level>", "newest metadata version that the release reads which is to run").choices(
        Object.keys(METADATA_LEVELS),
      ),
    )
    .option(
      "--members <list>",
      "members of the ZooKeeper ensemble, host:port, at the port for four-letter words",
      addresses,
    )
    .option("--no-checks", "continue on an unhealthy cluster; brokers to be removed are still drained")
    .option("--wait <duration>", "how long problems may last", time, 300_000)
    .option("--grace <duration>", "how long brokers that exist may refuse to answer", time, 20_000)
    .action((options: Preflight) =>
      runAction(options, async (out) => {
        const { preflight } = await import("./preflight/preflight.ts");
        const { discovery = null, leaving = null, phase = null, reads = null, clusterId = null, timeout } = options;
        const { former = null, members = [], voters = [] } = options;
        const places = { discovery, leaving, former, members, clusterId, voters };
        const asked = { ...options, ...places, phase, reads, deadline: Date.now() + timeout };
        return connected(options, (cluster) => preflight(cluster, asked, out));
      }),
    );

  growth("settle")
    .description("After brokers changed: spread onto new ones, preferred leaders back, brokers that are gone forgotten")
    .option("--no-spread", "leave partitions where they are")
    .option(
      "--prepare-quorum",
      "have the metadata log know its voters, which lets their set change; there is no way back",
      false,
    )
    .option(
      "--voters <list>",
      "voters that there are to be, <node id>=<listener>://<host>:<port> separated by commas; those that don't vote yet join",
      voterEndpoints,
    )
    .action((options: Growth & { spread: boolean; prepareQuorum: boolean; voters?: WantedVoters }) =>
      runAction(options, async (out) => {
        const { settle } = await import("./settle/settle.ts");
        return connected(options, (cluster) =>
          settle(cluster, { ...options, deadline: Date.now() + options.timeout }, out),
        );
      }),
    );

  growth("reassign")
    .description("Move replicas: away from brokers beyond --replicas, then evenly over all others")
    .option("--dry-run", "only show what would move; exit code 2 when something would", false)
    .action((options: Growth & { dryRun: boolean }) =>
      runAction(options, async (out) => {
        const { reassign } = await import("./reassign/role.ts");
        return connected(options, (cluster) =>
          reassign(cluster, { ...options, deadline: Date.now() + options.timeout }, out),
        );
      }),
    );

  role("grow", 900_000)
    .description("Expand PersistentVolumeClaims to their sizes, with the pod's own token; nothing ever shrinks")
    .requiredOption("--claim <name=size>", "a claim of this namespace and its size; repeatable", each(parseWanted))
    .option(
      "--new",
      "a new stack: claims that do not exist yet are created at their size, so nothing waits for them",
      false,
    )
    .action((options: Common & { claim: Wanted[]; new: boolean }) =>
      runAction(options, async (out) => {
        const [{ grow }, { ownClaims }] = await Promise.all([
          import("./volumes/grow.ts"),
          import("./volumes/kubernetes.ts"),
        ]);
        const { ownApi } = await import("../shared/runtime/apiServer.ts");
        return grow(ownClaims(ownApi(env)), options.claim, Date.now() + options.timeout, out, options.new);
      }),
    );
}

/** Reads an option that may be given several times. */
export const each =
  <T>(parse: (text: string) => T) =>
  (text: string, others: T[] = []): T[] => {
    try {
      return [...others, parse(text)];
    } catch (error) {
      throw new InvalidArgumentError(error instanceof Error ? error.message : String(error));
    }
  };

/** Bytes a second; null for no limit. */
export function rate(text: string): number | null {
  if (text === "unlimited") return null;
  const bytes = quantityBytes(text);
  if (bytes === undefined || bytes < 1) throw new InvalidArgumentError("expected a size such as 50Mi, or unlimited");
  return Math.floor(bytes);
}

export function time(text: string): number {
  const ms = durationMs(text);
  if (ms === undefined) throw new InvalidArgumentError("expected a duration such as 300s or 5m");
  return ms;
}

function ids(text: string): number[] {
  if (!/^\d+(,\d+)*$/.test(text)) throw new InvalidArgumentError("expected node ids such as 0,1,2");
  return text.split(",").map(Number);
}

function voterEndpoints(text: string): WantedVoters {
  const wanted = new Map<number, { name: string; host: string; port: number }[]>();
  for (const entry of text.split(",")) {
    const [, id, name = "", host = "", port] = /^(\d+)=(\w+):\/\/([^:]+):(\d+)$/.exec(entry) ?? [];
    if (id === undefined)
      throw new InvalidArgumentError("expected voters such as 100=CONTROLLER://kafka-controller-0:9093");
    wanted.set(Number(id), [...(wanted.get(Number(id)) ?? []), { name, host, port: Number(port) }]);
  }
  return wanted;
}
