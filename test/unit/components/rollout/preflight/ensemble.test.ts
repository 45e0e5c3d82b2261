/** Tests the check that a ZooKeeper ensemble can lose one more member, based on its members' responses. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:net";
import {
  findEnsembleGrowthBlocker,
  findEnsembleProblems,
} from "../../../../../components/rollout/job/preflight/ensemble.ts";

/** The responses to `mntr` from a member without a quorum, and from a serving member that lists `listed` members. */
const ALONE = "This ZooKeeper instance is not currently serving requests\n";
const serving = (listed: number) => `zk_version\t3.8.4\nzk_server_state\tfollower\nzk_quorum_size\t${listed}\n`;

const CASES: readonly (readonly [what: string, answers: readonly (string | null)[], refused: boolean])[] = [
  ["all three members are serving", [serving(3), serving(3), serving(3)], false],
  ["one of three members is down", [null, serving(3), serving(3)], true],
  ["one of three members is running but not serving", [serving(3), ALONE, serving(3)], true],
  ["the only member that is down is the first to be restarted", [serving(3), serving(3), null], false],
  ["one of five members is down", [serving(5), serving(5), null, serving(5), serving(5)], false],
  ["two of five members are down", [serving(5), null, null, serving(5), serving(5)], true],
  ["the ensemble has already lost its majority", [ALONE, null, null], false],
  ["the ensemble's only member is serving", [serving(1)], false],
  [
    "three members are serving and two new members have not started yet",
    [serving(3), serving(3), serving(3), null, null],
    false,
  ],
];

describe("the preflight's check of a ZooKeeper ensemble", () => {
  let servers: Server[] = [];
  afterEach(() => {
    for (const server of servers) server.close();
    servers = [];
  });

  const member = async (answer: string | null): Promise<string> => {
    const server = createServer((socket) => {
      socket.once("data", (word) => socket.end(String(word) === "mntr\n" ? (answer ?? "") : "unknown word\n"));
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as { port: number };
    if (answer === null) server.close();
    else servers.push(server);
    return `127.0.0.1:${port}`;
  };

  for (const [what, answers, refused] of CASES) {
    it(`R-CRD-12 ${refused ? "blocks" : "allows"} a restart if ${what}`, async () => {
      const members = await Promise.all(answers.map(member));
      const problems = await findEnsembleProblems(members);
      if (!refused) assert.deepEqual(problems, []);
      else {
        const silent = members.filter((_, index) => answers[index] === null || answers[index] === ALONE);
        assert.match(
          problems.join(),
          /^ZooKeeper has \d of \d members serving, and would lose its majority if one more stopped: /,
        );
        assert.ok(problems.join().endsWith(`: ${silent.join(", ")}`), problems.join());
      }
    });
  }

  it("R-CRD-19 blocks a scale-up if a member is down, or if a member other than the first is the leader", async () => {
    const leading = (listed: number) => serving(listed).replace("follower", "leader");
    const blocker = async (...answers: (string | null)[]) =>
      findEnsembleGrowthBlocker(await Promise.all(answers.map(member)));
    assert.equal(await blocker(leading(3), serving(3), serving(3), null, null), undefined);
    assert.match((await blocker(serving(3), leading(3), serving(3), null, null)) ?? "", /delete the leader's pod/);
    assert.equal(await blocker(serving(5), leading(5), serving(5), serving(5), serving(5)), undefined);
    assert.equal(await blocker(serving(3), serving(3), serving(3), null, null), undefined, "an election");
    assert.equal(await findEnsembleGrowthBlocker([]), undefined);
    assert.match((await blocker(leading(3), serving(3), null, null, null)) ?? "", / is down, /);
    assert.match((await blocker(serving(3), null, serving(3), null, null)) ?? "", / is down, /, "an election");
    assert.equal(await blocker(leading(5), serving(5), serving(5), serving(5), null, null, null), undefined);
    assert.equal(await blocker(leading(1), null, null), undefined);
  });

  it("reports no problem if the stack has no ensemble", async () => {
    assert.deepEqual(await findEnsembleProblems([]), []);
  });
});
