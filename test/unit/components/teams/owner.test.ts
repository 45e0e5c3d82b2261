/** Tests that no name has two owners, and that no ACL grants access to another team's resources. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { toStackUserEntry } from "../../../../components/teams/request/items.ts";
import { createTeamOwnerLookup, findTeamConflicts, type Team } from "../../../../components/teams/request/owner.ts";
import { validateTeamRequest } from "../../../../components/teams/request/rules.ts";
import { deriveAcls, EMPTY_ROLE_GRANT, type RoleGrant } from "../../../../kafka/access/roles.ts";
import { team, validationContext } from "./support.ts";

/** The alphabet is small, so that names collide. */
const shortName = fc.string({ unit: fc.constantFrom("a", "b", ".", "_", "-"), minLength: 1, maxLength: 5 });
const prefix = fc.tuple(shortName, fc.constantFrom(".", "_", "-")).map(([start, end]) => `a${start}${end}`);
const teams = fc
  .array(fc.record({ prefixes: fc.array(prefix, { maxLength: 2 }), names: fc.array(shortName, { maxLength: 2 }) }), {
    minLength: 2,
    maxLength: 3,
  })
  .map((allTeams) => allTeams.map((fields, index) => team(`t${index}`, fields)))
  .filter((allTeams) => findTeamConflicts(allTeams).length === 0);

/** Kafka treats a dot and an underscore in a topic's name as the same character. */
const normalize = (name: string) => name.replaceAll(".", "_");
const ownsByName = ({ names }: Team, name: string) => names.some((own) => normalize(own) === normalize(name));
const ownsByPrefix = ({ prefixes }: Team, name: string) =>
  prefixes.some((own) => normalize(name).startsWith(normalize(own)));

const grantOf = (role: ReturnType<typeof toStackUserEntry>["roles"][number]): RoleGrant => ({
  ...EMPTY_ROLE_GRANT,
  ...role,
});

describe("a team", () => {
  it("is the only owner of its names, and an exact name takes precedence over a prefix", async () => {
    await fc.assert(
      fc.property(teams, shortName, (allTeams, name) => {
        const ownersByName = allTeams.filter((candidate) => ownsByName(candidate, name));
        const ownersByPrefix = allTeams.filter((candidate) => ownsByPrefix(candidate, name));
        assert.ok(ownersByName.length <= 1 && ownersByPrefix.length <= 1, `${name} has two owners`);
        assert.equal(createTeamOwnerLookup(allTeams)(name)?.name, (ownersByName[0] ?? ownersByPrefix[0])?.name);
      }),
      { numRuns: 2000 },
    );
  });

  it("cannot declare or get ACLs on another team's unshared names, whatever it requests", async () => {
    const user = fc.record({
      reads: fc.array(shortName, { maxLength: 2 }),
      writes: fc.array(shortName, { maxLength: 2 }),
      streams: fc.option(
        fc.oneof(
          shortName,
          prefix.map((text) => text.slice(0, -1)),
        ),
        { nil: undefined },
      ),
    });
    const teamRequest = fc.record({
      topics: fc.dictionary(shortName, fc.constant({}), { maxKeys: 3 }),
      users: fc.record({ app: user }),
    });
    await fc.assert(
      fc.property(teams, teamRequest, teamRequest, (allTeams, first, second) => {
        const requests = { t0: first, t1: second };
        const ownedNames = allTeams.flatMap(({ names, prefixes }) => [...names, ...prefixes.map((own) => `${own}a`)]);
        for (const candidate of allTeams.slice(0, 2)) {
          const { request } = validateTeamRequest(
            candidate,
            requests[candidate.name as "t0"],
            validationContext(allTeams, requests),
          );
          const acls = deriveAcls(toStackUserEntry(allTeams, candidate, request.users["app"] ?? {}).roles.map(grantOf));
          for (const name of ownedNames.filter(
            (other) => createTeamOwnerLookup(allTeams)(other)?.name !== candidate.name,
          )) {
            assert.ok(!Object.hasOwn(request.topics, name), `${candidate.name} declares ${name}`);
            const matchingAcls = acls.filter(
              ({ resource, pattern, name: aclName }) =>
                resource !== "transactionalId" && (pattern === "literal" ? aclName === name : name.startsWith(aclName)),
            );
            assert.deepEqual(matchingAcls, [], `${candidate.name} reaches ${name}`);
          }
        }
      }),
      { numRuns: 3000 },
    );
  });
});
