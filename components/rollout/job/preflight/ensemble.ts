/** Asks the members of a ZooKeeper ensemble whether it can spare a member, and whether it can grow. */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { majoritySize } from "../../../../kafka/quorum.ts";

const RESPONSE_TIMEOUT_MS = 5_000;

/** The status that a member reports about itself. */
interface MemberStatus {
  readonly address: string;
  /** Whether the member is the leader or follows a leader. */
  readonly serves: boolean;
  readonly leads: boolean;
  /** The number of members in this member's configuration, or 0 if it does not report that. */
  readonly listed: number;
}

/**
 * Returns a message for each problem, or an empty list if one more member can restart. These problems may resolve by
 * themselves.
 * @param members the `host:port` at which each member answers four-letter commands. Members that have not joined yet
 * are ignored.
 */
export async function findEnsembleProblems(members: readonly string[]): Promise<string[]> {
  const answers = await Promise.all(members.map(readMemberStatus));
  const serving = answers.filter(({ serves }) => serves);
  const size = Math.max(0, ...serving.map(({ listed }) => listed));
  const hasQuorum = serving.length >= majoritySize(size);
  if (!hasQuorum || serving.length >= size || serving.length > majoritySize(size)) return [];
  const silent = answers.filter(({ serves }) => !serves).map(({ address }) => address);
  // The StatefulSet of a standalone ensemble restarts its last member first, which may be what fixes that member.
  if (silent[0] === members[size - 1]) return [];
  return [
    `ZooKeeper has ${serving.length} of ${size} members serving, and would lose its majority if one more stopped: ${silent.join(", ")}`,
  ];
}

const pod = (address: string): string => address.split(".")[0] ?? address;

/** Returns the pod of the leader, if there is one, and the pods of the members that neither lead nor follow. */
export async function readEnsembleState(
  members: readonly string[],
): Promise<{ leader: string | undefined; silent: string[] }> {
  const answers = await Promise.all(members.map(readMemberStatus));
  const leader = answers.find(({ leads }) => leads);
  return {
    leader: leader && pod(leader.address),
    silent: answers.filter(({ serves }) => !serves).map(({ address }) => pod(address)),
  };
}

/**
 * Returns the reason why the ensemble cannot grow, or undefined if it can. New members wait until the leader is the
 * member that restarts last (see components/zookeeper/zookeeperScripts.ts), but after a rolling restart another member
 * leads. New members could also form a majority with a member that was down and returns with stale data.
 * @param members all desired members, in ordinal order
 */
export async function findEnsembleGrowthBlocker(members: readonly string[]): Promise<string | undefined> {
  const answers = await Promise.all(members.map(readMemberStatus));
  const size = Math.max(0, ...answers.map(({ listed }) => listed));
  if (size === 0 || size >= members.length) return undefined;
  const silent = answers.slice(0, size).filter(({ serves }) => !serves);
  if (size - silent.length < Math.min(size, majoritySize(members.length))) {
    const names = silent.map(({ address }) => pod(address)).join(", ");
    return `new ZooKeeper members cannot join while ${names} is down, because they could elect a leader that lacks the latest data; bring it back first`;
  }
  const leader = answers.find(({ leads }) => leads);
  const [first = ""] = members;
  if (!leader || leader.address === first) return undefined;
  return `new ZooKeeper members cannot join until ${pod(first)} is the leader, but ${pod(leader.address)} is the leader now: delete the leader's pod while all other members are Ready, then deploy again`;
}

/** Returns whether any member leads or follows a leader. Without a majority, no member does. */
export const isEnsembleServing = async (members: readonly string[]): Promise<boolean> =>
  (await Promise.all(members.map(readMemberStatus))).some(({ serves }) => serves);

async function readMemberStatus(address: string): Promise<MemberStatus> {
  const at = address.lastIndexOf(":");
  const socket = connect({ host: address.slice(0, at), port: Number(address.slice(at + 1)) });
  const timer = setTimeout(() => {
    socket.destroy(new Error("no answer"));
  }, RESPONSE_TIMEOUT_MS);
  try {
    socket.write("mntr\n");
    const answer = await text(socket);
    const value = (key: string) => new RegExp(`^zk_${key}\\s+(\\S+)`, "m").exec(answer)?.[1];
    const state = value("server_state");
    return {
      address,
      serves: state !== undefined,
      leads: state === "leader",
      listed: Number(value("quorum_size") ?? 0),
    };
  } catch {
    return { address, serves: false, leads: false, listed: 0 };
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
