/**
 * The stages of enabling TLS on a ZooKeeper ensemble. They follow "Upgrading existing non-TLS cluster with no downtime"
 * in ZooKeeper's administrator's guide, with a rolling restart between consecutive stages.
 */
import { type SecuritySettingsView, usesTls } from "../../kafka/security/modes.ts";

export type ZooKeeperTlsStage =
  /** All connections use plaintext. */
  | "off"
  /** Members accept TLS but connect to each other in plaintext. Brokers may use either. */
  | "accepts"
  /** Members and brokers connect with TLS, but members still accept plaintext. */
  | "speaks"
  /** Clients without a certificate can only send four-letter commands. */
  | "only";

type Security = Pick<SecuritySettingsView, "security">;

/** Returns the TLS stage, which advances together with the brokers' listeners. */
export function zookeeperTlsStage(input: Security): ZooKeeperTlsStage {
  const { mode, alongside } = input.security;
  if (!usesTls(input)) return "off";
  if (mode !== "scram-tls") return "accepts";
  return alongside ? "speaks" : "only";
}

/** The effects of a TLS stage on members and clients. */
export interface ZooKeeperTlsFlags {
  /** Members have a certificate and a TLS client port. */
  readonly certified: boolean;
  /** Members connect to each other with TLS. */
  readonly quorum: boolean;
  /** Members accept plaintext connections from each other. */
  readonly unified: boolean;
  /** Brokers and other ZooKeeper clients connect with TLS. */
  readonly brokers: boolean;
  /** Sessions without a certificate are rejected. */
  readonly enforced: boolean;
}

export const ZOOKEEPER_TLS_FLAGS: Readonly<Record<ZooKeeperTlsStage, ZooKeeperTlsFlags>> = {
  off: { certified: false, quorum: false, unified: true, brokers: false, enforced: false },
  accepts: { certified: true, quorum: false, unified: true, brokers: false, enforced: false },
  speaks: { certified: true, quorum: true, unified: true, brokers: true, enforced: false },
  only: { certified: true, quorum: true, unified: false, brokers: true, enforced: true },
};

/** Whether members have a certificate. */
export const hasZooKeeperCertificate = (input: Security): boolean =>
  ZOOKEEPER_TLS_FLAGS[zookeeperTlsStage(input)].certified;

/** Whether brokers, controllers and tools connect to the ensemble with TLS. */
export const usesZooKeeperTls = (input: Security): boolean => ZOOKEEPER_TLS_FLAGS[zookeeperTlsStage(input)].brokers;
