/** Searches for leaked passwords and keys, as text and in base64, during a first deployment, a password rotation, a restart and `destroy`. */
import type { SettingsInput } from "../../components/schema.ts";
import { loadRoles } from "../support/clients/load.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SecretSearch } from "../support/security/secretSearch.ts";
import { SELFMONITOR_STAGING, STAGING_ON_ZOOKEEPER } from "../support/settings/selfMonitor.ts";

const app = (credential: { generation: number; keepPrevious?: boolean }): SettingsInput => ({
  users: { items: { app: { roles: loadRoles("user.events"), credential } } },
});

interface Case {
  readonly settings: SettingsInput;
  /** The Secrets and keys whose values the search must include. */
  readonly of: readonly RegExp[];
  /** The places that must be searched, in addition to those that every platform has. */
  readonly at: readonly RegExp[];
}

const CASES: Readonly<Record<string, Case>> = {
  scram: {
    settings: { ...SELFMONITOR_STAGING, security: { mode: "scram" } },
    of: [/^kafka-client-app client.properties$/, /^kafka-nodes /],
    at: [/^log of kafka-controller-0 /],
  },
  "scram-tls": {
    settings: { ...SELFMONITOR_STAGING, security: { mode: "scram-tls" }, certificates: { jks: true } },
    of: [
      ...[/^kafka-ca tls.key$/, /^kafka-ca-anchor tls.key$/, /^kafka-certificate tls.key$/],
      ...[/^kafka-certificate tls-combined.pem$/, /^kafka-controller-certificate tls.key$/, /^kafka-stores password$/],
      ...[/^kafka-client-app truststore.password$/, /^kafka-client-app client.properties$/],
    ],
    at: [/^Certificate kafka-certificate$/, /^CertificateRequest kafka-certificate-/, /^ConfigMap kafka-trust-1$/],
  },
  "scram-tls on ZooKeeper, with SCRAM between Kafka nodes": {
    settings: { ...STAGING_ON_ZOOKEEPER, security: { mode: "scram-tls", betweenNodes: "scram" } },
    of: [/^kafka-nodes /, /^zookeeper-certificate tls.key$/, /^kafka-client-app client.properties$/],
    at: [/^log of zookeeper-0 /, /^Pod zookeeper-0$/],
  },
};

for (const [title, { settings, ...places }] of Object.entries(CASES)) {
  describe(`passwords and keys with ${title}`, function () {
    this.timeout(1_800_000);
    let platform: PlatformUnderTest;
    let search: SecretSearch;

    before(async () => {
      platform = await PlatformUnderTest.open("secrets", settings);
      search = new SecretSearch(platform);
      await search.up(app({ generation: 1 }));
    });
    after(() => platform.close());

    it("R-USR-02 never appear in manifests, state, previews, events, logs, arguments or environments", async () => {
      const rotated = app({ generation: 2, keepPrevious: true });
      await search.preview({ ...rotated, kafka: { heap: "260m" } });
      await search.up(rotated);
      await search.up({ ...app({ generation: 2 }), kafka: { heap: "260m" } });
      await search.destroy();
      search.assertHidden(places);
    });
  });
}
