/** Objects of teams' namespaces, as API servers answer. */
import assert from "node:assert/strict";
import type { Answer, ObjectRef } from "../../../components/shared/runtime/apiServer.ts";
import { teamObjects } from "../../../components/teams/job/objects.ts";

describe("requests in a namespace", () => {
  it("are none where the API server answers with null, as it does for an empty list of metadata", async () => {
    const asked: ObjectRef[] = [];
    const send = <T>(_: string, place: ObjectRef): Promise<Answer<T>> => {
      asked.push(place);
      const answer: unknown = { code: 200, body: { items: null } };
      return Promise.resolve(answer as Answer<T>);
    };
    assert.deepEqual(await teamObjects({ namespace: "kafka", send }, "kafka").list("shop"), []);
    assert.equal(asked[0]?.metadataOnly, true);
  });
});
