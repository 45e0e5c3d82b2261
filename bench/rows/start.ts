/** `npm start` with warm caches, from no cluster at all to the first records read back. */
import { join } from "node:path";
import { cacheFolder } from "../../local/cache.ts";
import { readStatus } from "../../local/cluster/status.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { type Measurement, type Row, ratio, seconds } from "../row.ts";
import { timed } from "../tools.ts";

const GOAL = 2;

export const start: Row = { name: "start", run: measure };

async function measure(say: (line: string) => void): Promise<Measurement[]> {
  const { parts } = await readStatus(cacheFolder());
  if (parts.some(({ pid }) => pid !== undefined)) {
    throw new Error(
      "the row `start` needs this machine's own cluster down: run `npm run local -- down`, which deletes its data",
    );
  }
  const node = (...args: string[]) => timed(process.execPath, args, { cwd: PROJECT_ROOT });
  const fromNothing =
    (what: string, ...args: string[]) =>
    async () => {
      try {
        const { milliseconds: whole, stdout } = await node(...args);
        // What stands around the brokers comes after the first records.
        const first = /([\d.]+) s to the first records/.exec(stdout)?.[1];
        const milliseconds = first === undefined ? whole : Number(first) * 1000;
        say(`${what}: ${seconds(milliseconds)}`);
        return milliseconds;
      } finally {
        await node(join("local", "cli.ts"), "down");
      }
    };
  const whole = fromNothing("npm start", join("deploy", "commands", "start.ts"));
  const bare = fromNothing("the node alone", join("local", "cli.ts"), "up");
  const [toRecords, toNode] = [await whole(), await bare()];
  return [
    {
      what: "`npm start`, warm, to the first records read back, against the bare node until it is Ready",
      figure: ratio(toRecords, toNode),
      goal: `≤ ${GOAL}×`,
      met: toRecords <= GOAL * toNode,
      how:
        "One whole run of each, from a machine without a cluster: what is built once is there, the " +
        "control plane, the images, the engine's state and the stack are not.",
    },
  ];
}
