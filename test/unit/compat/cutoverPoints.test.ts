import assert from "node:assert/strict";
import { listWriteDeniedTopics, readCutoverPoints, saveCutoverPoints } from "../../../compat/adapters/cutoverPoints.ts";
import { blockClients } from "../../../components/mirrorMaker/job/denyAcls.ts";
import { mirroredClusters } from "../../support/fakes/mirroredClusters.ts";

describe("the released functions of a cutover", () => {
  it("read the points that they have saved, and list the blocked topics", async () => {
    const { here, scene } = await mirroredClusters();
    here.write("orders");
    const points = new Map([["orders/0", { copied: 7, next: 5 }]]);
    await saveCutoverPoints(scene.to, "old", points, scene.retry());
    assert.deepEqual(await readCutoverPoints(scene.to, "old", scene.retry()), points);
    await blockClients(scene.from, [{ resource: "topic", name: "orders" }], "User:mover", scene.retry());
    assert.deepEqual(await listWriteDeniedTopics(scene, ["orders", "stock"]), ["orders"]);
  });
});
