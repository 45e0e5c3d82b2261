import { strict as assert } from "node:assert";
import { goVersionProblem, type HostFacts, unsupportedHostMessage } from "../../../local/host.ts";

const bare: HostFacts = { platform: "linux", arch: "x64", uid: 0, distribution: "debian 12", go: "1.27.5" };

describe("local host: the requirements of the embedded cluster", () => {
  it("are met by root on Debian 12 with Go", () => {
    assert.equal(unsupportedHostMessage(bare), undefined);
  });

  const cases: [what: string, change: Partial<HostFacts>, says: RegExp][] = [
    [
      "another operating system",
      { platform: "darwin", distribution: "unknown", uid: 501 },
      /This is darwin, not Linux/,
    ],
    ["another distribution", { distribution: "ubuntu 24.04" }, /This is ubuntu 24\.04, not Debian 12/],
    ["another release of Debian", { distribution: "debian 13" }, /This is debian 13, not Debian 12/],
    ["another processor", { arch: "arm64" }, /The processor is arm64, not x64/],
    ["a user that is not root", { uid: 1000 }, /this is user id 1000\. Run the command with sudo/],
    ["no Go", { go: undefined }, /no `go` on PATH\. Install Go 1\.27\.0 or later/],
    ["an old Go", { go: "1.9.7" }, /The `go` on PATH is 1\.9\.7\. Install Go 1\.27\.0 or later/],
  ];
  for (const [what, change, says] of cases) {
    it(`are not met with ${what}, and the error suggests using another cluster`, () => {
      const text = unsupportedHostMessage({ ...bare, ...change }) ?? "";
      assert.match(text, says);
      assert.match(text, /Install the Pulumi CLI\n.* that cluster's kubeconfig/);
      assert.equal(text.split("\n").filter((line) => line.startsWith("  - ")).length, 1);
    });
  }

  it("are all listed in one error if several are not met", () => {
    const text = unsupportedHostMessage({ ...bare, uid: 1000, go: undefined, distribution: "fedora 44" }) ?? "";
    assert.equal(text.split("\n").filter((line) => line.startsWith("  - ")).length, 3);
  });

  it("include Go 1.27.0 or later", () => {
    assert.deepEqual(
      ["1.9.9", "1.26.10", "1.27.0", "1.27.10", "1.100.1", "2.0"].map(
        (version) => goVersionProblem(version) === undefined,
      ),
      [false, false, true, true, true, true],
    );
  });
});
