/**
 * Whether a ZooKeeper ensemble can stand a roll. Kubernetes replaces the pod with the highest ordinal, whether the others are
 * well or not: with one member down, the next one to restart would take the majority along.
 */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { majority } from "../../../kafka/quorum.ts";

const ANSWER_MS = 5_000;

/** What a member says of itself. */
interface Member {
  readonly address: string;
  /** It leads, or follows a leader. */
  readonly serves: boolean;
  readonly leads: boolean;
  /** Members in the list that it runs with; 0 where it does not say. */
  readonly listed: number;
}

/**
 * Problems that may pass by themselves, each in a line; empty where one more member may restart.
 * @param members `host:port` each, of the port that answers four-letter words; those that are still to come are left out of account
 */
export async function ensembleProblems(members: readonly string[]): Promise<string[]> {
  const answers = await Promise.all(members.map(ask));
  const serving = answers.filter(({ serves }) => serves);
  const size = Math.max(0, ...serving.map(({ listed }) => listed));
  const hasQuorum = serving.length >= majority(size);
  if (!hasQuorum || serving.length >= size || serving.length > majority(size)) return [];
  const silent = answers.filter(({ serves }) => !serves).map(({ address }) => address);
  // A roll begins with the last one, and may be what mends it.
  if (silent[0] === members[size - 1]) return [];
  return [
    `ZooKeeper has ${serving.length} of ${size} members, and no majority without one of them: ${silent.join(", ")}`,
  ];
}

/**
 * What keeps an ensemble from growing: its new members wait until the one leads that a roll restarts last (zookeeperScripts.ts), and
 * after a roll another one does. With a member that was away, and comes back with what it had then, they could be a majority.
 * @param members all that there are to be, by their ordinals
 */
export async function growthBlocker(members: readonly string[]): Promise<string | undefined> {
  const answers = await Promise.all(members.map(ask));
  const size = Math.max(0, ...answers.map(({ listed }) => listed));
  if (size === 0 || size >= members.length) return undefined;
  const pod = (address: string) => address.split(".")[0] ?? address;
  const silent = answers.slice(0, size).filter(({ serves }) => !serves);
  if (size - silent.length < Math.min(size, majority(members.length))) {
    const names = silent.map(({ address }) => pod(address)).join(", ");
    return `new members of ZooKeeper cannot join while ${names} is away: together they could elect what that one knew last; bring it back first`;
  }
  const leader = answers.find(({ leads }) => leads);
  const [first = ""] = members;
  if (!leader || leader.address === first) return undefined;
  return `new members of ZooKeeper cannot join before ${pod(first)} leads, and ${pod(leader.address)} does: delete that pod while all others are Ready, then run this again`;
}

/** Whether any member leads, or follows a leader: without a majority none does. */
export const isServed = async (members: readonly string[]): Promise<boolean> =>
  (await Promise.all(members.map(ask))).some(({ serves }) => serves);

async function ask(address: string): Promise<Member> {
  const at = address.lastIndexOf(":");
  const socket = connect({ host: address.slice(0, at), port: Number(address.slice(at + 1)) });
  const timer = setTimeout(() => {
    socket.destroy(new Error("no answer"));
  }, ANSWER_MS);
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
