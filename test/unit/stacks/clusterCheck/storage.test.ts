import assert from "node:assert/strict";
import { ZONE_LABEL } from "../../../../components/shared/pod.ts";
import type { ClusterFacts, StorageClassFacts, StorageFacts } from "../../../../stacks/clusterCheck/facts.ts";
import { check, PRODUCTION } from "./support.ts";

const storageClass = (name: string, change: Partial<StorageClassFacts> = {}): StorageClassFacts => ({
  name,
  provisioner: "ebs.csi.aws.com",
  isDefault: false,
  bindsImmediately: false,
  ...change,
});
const EFS = storageClass("efs", { provisioner: "efs.csi.aws.com" });
const cluster = (change: Partial<StorageFacts> = {}): ClusterFacts => ({
  storage: { classes: [EFS, storageClass("gp2")], claims: [], freeVolumes: [], ...change },
});
const CLAIMS = ["kafka", "kafka-controller"].flatMap((set) => [0, 1, 2].map((ordinal) => `data-${set}-${ordinal}`));
const withClass = (name: string) => ({ ...PRODUCTION, kafka: { storage: { class: name } } });

describe("the check of StorageClasses", () => {
  it("reports a missing default class once, and suggests a block storage class for all StatefulSets", async () => {
    assert.match(
      await check(PRODUCTION, cluster()),
      /^error \[storage-class-missing\] .* — set kafka\.storage\.class=gp2 \(the cluster has gp2, efs\).*$/,
    );
    assert.equal(await check(withClass("gp2"), cluster(), { chosen: { "controllers.storage.class": "gp2" } }), "");
  });

  it("reports an inherited class at the brokers' key, and the controllers' explicit class at their key", async () => {
    const inherited = await check(withClass("gp3"), cluster(), { chosen: { "controllers.storage.class": "gp3" } });
    assert.match(inherited, /^error \S+ kafka\.storage\.class: found gp3.*$/);
    const own = await check({ ...withClass("gp2"), controllers: { storage: { class: "gp3" } } }, cluster());
    assert.match(own, /^error .*set controllers\.storage\.class=gp2.*$/);
  });

  it("does not suggest a change of class that a running stack would refuse", async () => {
    const grown = await check({ ...PRODUCTION, kafka: { replicas: 4 } }, cluster(), { before: PRODUCTION });
    assert.match(grown, /^error .*for data-kafka-3 — run `kubectl annotate --overwrite storageclass gp2 /);
    const added = await check({ ...PRODUCTION, ksqldb: { enabled: true } }, cluster(), { before: PRODUCTION });
    assert.match(added, /^error .*set ksqldb\.storage\.class=gp2.*$/);
  });

  it("accepts existing claims and static volumes, and only warns if it cannot rule them out", async () => {
    const claims = CLAIMS.map((name) => ({ name, className: "gone", isPending: false }));
    assert.equal(await check(PRODUCTION, cluster({ claims })), "");
    assert.equal(await check(PRODUCTION, cluster({ freeVolumes: CLAIMS.map(() => null) })), "");
    assert.match(await check(PRODUCTION, cluster({ freeVolumes: CLAIMS.map(() => "other") })), /^error /);
    assert.match(await check(PRODUCTION, cluster({ freeVolumes: [null] })), /^warning .*only 1 free PersistentVolume/);
    assert.match(await check(PRODUCTION, cluster({ freeVolumes: undefined })), /^warning .*unless you provide/);
  });

  it("accepts volumes that are reserved for the claims, whatever their class", async () => {
    assert.equal(await check(PRODUCTION, cluster({ reservedClaims: CLAIMS })), "");
    assert.match(await check(PRODUCTION, cluster({ reservedClaims: CLAIMS.slice(1) })), /^error .*for data-kafka-0 —/);
  });

  it("refuses a second attempt while its claims are still pending for lack of a default class", async () => {
    const claims = CLAIMS.map((name) => ({ name, className: null, isPending: true }));
    assert.match(await check(PRODUCTION, cluster({ claims })), /^error .* — run `kubectl annotate .* gp2 /);
    const classes = [storageClass("gp2", { isDefault: true })];
    assert.equal(await check(PRODUCTION, cluster({ claims, classes })), "");
  });

  it("warns about a claim that still waits for the class of an earlier attempt", async () => {
    const claims = [{ name: "data-kafka-controller-0", className: null, isPending: true }];
    const text = await check(withClass("gp2"), cluster({ claims }), { chosen: { "controllers.storage.class": "gp2" } });
    assert.match(text, /^warning .*`kubectl -n kafka delete pvc data-kafka-controller-0`.*$/);
  });

  it("warns about a network file system", async () => {
    const classes = [{ ...EFS, isDefault: true }, storageClass("gp2")];
    assert.match(
      await check(PRODUCTION, cluster({ classes })),
      /^warning \[storage-class-shared\].*default class efs.*class=gp2$/,
    );
  });

  it("warns about immediate binding only if there are several zones", async () => {
    const classes = [storageClass("old", { isDefault: true, bindsImmediately: true })];
    const inZones = (...zones: string[]): ClusterFacts => ({
      ...cluster({ classes }),
      nodes: zones.map((zone) => ({ labels: { [ZONE_LABEL]: zone }, taints: [], free: { cpu: 8, memory: 2 ** 35 } })),
    });
    assert.match(await check(PRODUCTION, inZones("a", "a", "b")), /^warning \[storage-class-immediate\].*2 zones/);
    assert.equal(await check(PRODUCTION, inZones("a", "a", "a")), "");
  });
});
