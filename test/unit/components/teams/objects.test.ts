/** Tests the client for the objects in teams' namespaces, against responses like those of an API server. */
import assert from "node:assert/strict";
import type { ApiObjectRef, ApiServerResponse } from "../../../../components/shared/runtime/apiServer.ts";
import { createTeamObjectsClient } from "../../../../components/teams/job/objects.ts";

describe("requests in a namespace", () => {
  it("are listed as empty if the API server returns null for the items", async () => {
    const asked: ApiObjectRef[] = [];
    const send = <T>(_: string, place: ApiObjectRef): Promise<ApiServerResponse<T>> => {
      asked.push(place);
      const answer: unknown = { code: 200, body: { items: null } };
      return Promise.resolve(answer as ApiServerResponse<T>);
    };
    assert.deepEqual(await createTeamObjectsClient({ namespace: "kafka", send }, "kafka").list("shop"), []);
    assert.equal(asked[0]?.metadataOnly, true);
  });
});
