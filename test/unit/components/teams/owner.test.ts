/** Tests that no name has two owners, and that no ACL grants access to another team's resources. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { toStackUserEntry } from "../../../../components/teams/request/items.ts";
import { createTeamOwnerLookup, findTeamConflicts, type Team } from "../../../../components/teams/request/owner.ts";
import { validateTeamRequest } from "../../../../components/teams/request/rules.ts";
import { deriveAcls, EMPTY_ROLE_GRANT, type RoleGrant } from "../../../../kafka/access/roles.ts";
import { around, team } from "./support.ts";

/** The alphabet is small, so that names collide. */
const part = fc.string({ unit: fc.constantFrom("a", "b", ".", "_", "-"), minLength: 1, maxLength: 5 });
const prefix = fc.tuple(part, fc.constantFrom(".", "_", "-")).map(([start, end]) => `a${start}${end}`);
const teams = fc
  .array(fc.record({ prefixes: fc.array(prefix, { maxLength: 2 }), names: fc.array(part, { maxLength: 2 }) }), {
    minLength: 2,
    maxLength: 3,
  })
  .map((all) => all.map((one, index) => team(`t${index}`, one)))
  .filter((all) => findTeamConflicts(all).length === 0);

const has = ({ prefixes, names }: Team, name: string) => {
  const plain = (text: string) => text.replaceAll(".", "_");
  return {
    single: names.some((one) => plain(one) === plain(name)),
    begun: prefixes.some((one) => plain(name).startsWith(plain(one))),
  };
};

const grantOf = (role: ReturnType<typeof toStackUserEntry>["roles"][number]): RoleGrant => ({
  ...EMPTY_ROLE_GRANT,
  ...role,
});

describe("a team", () => {
  it("is the only owner of its names, and an exact name takes precedence over a prefix", async () => {
    await fc.assert(
      fc.property(teams, part, (all, name) => {
        const single = all.filter((one) => has(one, name).single);
        const begun = all.filter((one) => has(one, name).begun);
        assert.ok(single.length <= 1 && begun.length <= 1, `${name} has two owners`);
        assert.equal(createTeamOwnerLookup(all)(name)?.name, (single[0] ?? begun[0])?.name);
      }),
      { numRuns: 2000 },
    );
  });

  it("cannot declare or get ACLs on another team's unshared names, whatever it requests", async () => {
    const user = fc.record({
      reads: fc.array(part, { maxLength: 2 }),
      writes: fc.array(part, { maxLength: 2 }),
      streams: fc.option(
        fc.oneof(
          part,
          prefix.map((text) => text.slice(0, -1)),
        ),
        { nil: undefined },
      ),
    });
    const asked = fc.record({
      topics: fc.dictionary(part, fc.constant({}), { maxKeys: 3 }),
      users: fc.record({ app: user }),
    });
    await fc.assert(
      fc.property(teams, asked, asked, (all, first, second) => {
        const requests = { t0: first, t1: second };
        const taken = all.flatMap(({ names, prefixes }) => [...names, ...prefixes.map((begin) => `${begin}a`)]);
        for (const one of all.slice(0, 2)) {
          const { request } = validateTeamRequest(one, requests[one.name as "t0"], around(all, requests));
          const acls = deriveAcls(toStackUserEntry(all, one, request.users["app"] ?? {}).roles.map(grantOf));
          for (const name of taken.filter((other) => createTeamOwnerLookup(all)(other)?.name !== one.name)) {
            assert.ok(!Object.hasOwn(request.topics, name), `${one.name} declares ${name}`);
            const reaching = acls.filter(
              ({ resource, pattern, name: of }) =>
                resource !== "transactionalId" && (pattern === "literal" ? of === name : name.startsWith(of)),
            );
            assert.deepEqual(reaching, [], `${one.name} reaches ${name}`);
          }
        }
      }),
      { numRuns: 3000 },
    );
  });
});
