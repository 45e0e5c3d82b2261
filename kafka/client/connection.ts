/**
 * Sends requests to a Kafka cluster, typed by API name. It works one level below the library's Admin class, so a
 * response keeps its per-item errors next to the successes, and one request can carry hundreds of topics with different
 * configs.
 */
import {
  type API,
  Base,
  type Callback,
  type Connection,
  type ConnectionPoolEventPayload,
  kGetApi,
  kGetBootstrapConnection,
  kGetConnection,
  ResponseError,
  UnsupportedApiError,
} from "@platformatic/kafka";
import type {
  alterClientQuotasV1,
  alterPartitionReassignmentsV1,
  alterUserScramCredentialsV0,
  apiVersionsV4,
  consumerGroupDescribeV0,
  createAclsV3,
  createPartitionsV3,
  createTopicsV7,
  deleteAclsV3,
  deleteTopicsV6,
  describeAclsV3,
  describeClientQuotasV0,
  describeConfigsV4,
  describeGroupsV5,
  describeLogDirsV4,
  describeQuorumV2,
  describeUserScramCredentialsV0,
  findCoordinatorV6,
  incrementalAlterConfigsV1,
  initProducerIdV5,
  listGroupsV5,
  listOffsetsV9,
  listPartitionReassignmentsV0,
  metadataV12,
  offsetCommitV9,
  offsetFetchV9,
  unregisterBrokerV0,
  updateFeaturesV1,
} from "@platformatic/kafka/apis";
import {
  CUSTOM_KAFKA_APIS,
  type DescribeClusterResponse,
  type ElectLeadersResponse,
  type ElectLeadersTopic,
  type RaftVoterId,
  type RaftVoterResponse,
  type VoterEndpoint,
} from "./apis.ts";
import type { ClientSecurity } from "./clientConfig.ts";
import { registerNewerErrorCodes } from "./errorCodes.ts";
import type { FetchLogResponse } from "./fetch.ts";
import type { FetchByTopicNameRequest } from "./fetchByName.ts";
import type { GroupMemberCount, ShareGroupOffsets } from "./groupApis.ts";
import type { AppendBatchRequest, AppendBatchResponse, FetchByTopicIdRequest } from "./logApis.ts";

registerNewerErrorCodes();

/**
 * The request and response types of each API, in the library's newest version. An older broker gets the newest version
 * that both sides support.
 */
interface Apis {
  ApiVersions: [apiVersionsV4.ApiVersionsRequest, apiVersionsV4.ApiVersionsResponse];
  UpdateFeatures: [updateFeaturesV1.UpdateFeaturesRequest, updateFeaturesV1.UpdateFeaturesResponse];
  Metadata: [metadataV12.MetadataRequest, metadataV12.MetadataResponse];
  DescribeConfigs: [describeConfigsV4.DescribeConfigsRequest, describeConfigsV4.DescribeConfigsResponse];
  FindCoordinator: [findCoordinatorV6.FindCoordinatorRequest, findCoordinatorV6.FindCoordinatorResponse];
  DescribeQuorum: [describeQuorumV2.DescribeQuorumRequest, describeQuorumV2.DescribeQuorumResponse];
  CreateTopics: [createTopicsV7.CreateTopicsRequest, createTopicsV7.CreateTopicsResponse];
  CreatePartitions: [createPartitionsV3.CreatePartitionsRequest, createPartitionsV3.CreatePartitionsResponse];
  IncrementalAlterConfigs: [
    incrementalAlterConfigsV1.IncrementalAlterConfigsRequest,
    incrementalAlterConfigsV1.IncrementalAlterConfigsResponse,
  ];
  DeleteTopics: [deleteTopicsV6.DeleteTopicsRequest, deleteTopicsV6.DeleteTopicsResponse];
  ListPartitionReassignments: [
    listPartitionReassignmentsV0.ListPartitionReassignmentsRequest,
    listPartitionReassignmentsV0.ListPartitionReassignmentsResponse,
  ];
  AlterPartitionReassignments: [
    alterPartitionReassignmentsV1.AlterPartitionReassignmentsRequest,
    alterPartitionReassignmentsV1.AlterPartitionReassignmentsResponse,
  ];
  DescribeLogDirs: [describeLogDirsV4.DescribeLogDirsRequest, describeLogDirsV4.DescribeLogDirsResponse];
  UnregisterBroker: [unregisterBrokerV0.UnregisterBrokerRequest, unregisterBrokerV0.UnregisterBrokerResponse];
  DescribeUserScramCredentials: [
    describeUserScramCredentialsV0.DescribeUserScramCredentialsRequest,
    describeUserScramCredentialsV0.DescribeUserScramCredentialsResponse,
  ];
  AlterUserScramCredentials: [
    alterUserScramCredentialsV0.AlterUserScramCredentialsRequest,
    alterUserScramCredentialsV0.AlterUserScramCredentialsResponse,
  ];
  DescribeAcls: [describeAclsV3.DescribeAclsRequest, describeAclsV3.DescribeAclsResponse];
  CreateAcls: [createAclsV3.CreateAclsRequest, createAclsV3.CreateAclsResponse];
  DeleteAcls: [deleteAclsV3.DeleteAclsRequest, deleteAclsV3.DeleteAclsResponse];
  DescribeClientQuotas: [
    describeClientQuotasV0.DescribeClientQuotasRequest,
    describeClientQuotasV0.DescribeClientQuotasResponse,
  ];
  AlterClientQuotas: [alterClientQuotasV1.AlterClientQuotasRequest, alterClientQuotasV1.AlterClientQuotasResponse];
  InitProducerId: [initProducerIdV5.InitProducerIdRequest, initProducerIdV5.InitProducerIdResponse];
  ListGroups: [listGroupsV5.ListGroupsRequest, listGroupsV5.ListGroupsResponse];
  OffsetFetch: [offsetFetchV9.OffsetFetchRequest, offsetFetchV9.OffsetFetchResponse];
  OffsetCommit: [offsetCommitV9.OffsetCommitRequest, offsetCommitV9.OffsetCommitResponse];
  DescribeGroups: [describeGroupsV5.DescribeGroupsRequest, describeGroupsV5.DescribeGroupsResponse];
  ConsumerGroupDescribe: [
    consumerGroupDescribeV0.ConsumerGroupDescribeRequest,
    consumerGroupDescribeV0.ConsumerGroupDescribeResponse,
  ];
  ListOffsets: [listOffsetsV9.ListOffsetsRequest, listOffsetsV9.ListOffsetsResponse];
  ElectLeaders: [[topics: readonly ElectLeadersTopic[], timeoutMs: number], ElectLeadersResponse];
  DescribeCluster: [[], DescribeClusterResponse];
  AddRaftVoter: [[voter: RaftVoterId, endpoints: readonly VoterEndpoint[], timeoutMs: number], RaftVoterResponse];
  RemoveRaftVoter: [[voter: RaftVoterId], RaftVoterResponse];
  ShareGroupDescribe: [[ids: readonly string[]], { groups: GroupMemberCount[] }];
  StreamsGroupDescribe: [[id: string], GroupMemberCount];
  ShareGroupOffsets: [[ids: readonly string[]], { groups: ShareGroupOffsets[] }];
  FormerShareGroupOffsets: [[ids: readonly string[]], { groups: ShareGroupOffsets[] }];
  FetchLog: [[request: FetchByTopicIdRequest], FetchLogResponse];
  FetchNamedLog: [[request: FetchByTopicNameRequest], FetchLogResponse];
  AppendBatch: [[request: AppendBatchRequest], AppendBatchResponse];
}
type Arguments<N extends keyof Apis> = Apis[N][0];
export type KafkaResponse<N extends keyof Apis> = Apis[N][1];

/**
 * The broker that gets a request: any bootstrap broker, the one that accepts changes, or one with a specific address.
 */
export type BrokerTarget = "any" | "controller" | { readonly host: string; readonly port: number };

export interface KafkaClusterClientOptions {
  /** The `host:port` of each bootstrap broker. */
  readonly brokers: readonly string[];
  readonly security: ClientSecurity;
  /** The time in milliseconds after which a request fails and the next broker is used. Defaults to one minute. */
  readonly requestTimeout?: number;
}

export interface KafkaClusterClient {
  /**
   * Sends one request and returns its response. Error codes for individual topics stay in the response, as in the
   * protocol.
   * @throws the library's error if there is no response, for example after a network error, a timeout or a version
   * mismatch
   */
  call<N extends keyof Apis>(target: BrokerTarget, name: N, ...args: Arguments<N>): Promise<KafkaResponse<N>>;
  close(): Promise<void>;
}

/**
 * Fetches a broker's supported APIs and enabled features. Any client may send this request, so it also tests whether
 * the credentials work.
 */
export const fetchApiVersions = (cluster: KafkaClusterClient, target: BrokerTarget = "any") =>
  cluster.call(target, "ApiVersions", "kafka-platform-agent", "1");

/** The time that a broker gets to apply a change before it responds. */
export const ADMIN_OPERATION_TIMEOUT_MS = 30_000;

/** Returns the options for the library's clients, including addresses and security. */
export function kafkaClientOptions({
  brokers,
  security: { sasl, tls },
  requestTimeout = 2 * ADMIN_OPERATION_TIMEOUT_MS,
}: KafkaClusterClientOptions) {
  return {
    clientId: "kafka-platform-agent",
    bootstrapBrokers: [...brokers],
    connectTimeout: 5_000,
    requestTimeout,
    ...(sasl ? { sasl } : {}),
    // The certificate must match the host name that the client connects to.
    ...(tls ? { tls: { ...tls, minVersion: "TLSv1.2" as const }, tlsServerName: true } : {}),
  };
}

/**
 * The library emits two errors when a broker drops a connection during authentication. Without this listener, the
 * second error would crash the process.
 */
export function ignoreRepeatedAuthErrors(client: Base): void {
  client.on("client:broker:failed", ({ connection }) => {
    connection.on("error", () => undefined);
  });
}

/**
 * A client that moves on to the next bootstrap broker when one fails. The library alone would start at the first broker
 * for every request.
 */
class FailoverClient extends Base {
  #bootstrapIndex = 0;

  constructor(options: KafkaClusterClientOptions) {
    super({ ...kafkaClientOptions(options), retries: 0 });
    ignoreRepeatedAuthErrors(this);
    const { brokers } = options;
    const moveOn = ({ broker: { host, port } }: ConnectionPoolEventPayload): void => {
      if (brokers[this.#bootstrapIndex] === `${host}:${port}`)
        this.#bootstrapIndex = (this.#bootstrapIndex + 1) % brokers.length;
    };
    this.on("client:broker:failed", moveOn);
    // A connection is closed when a request on it times out, so an unresponsive broker also counts as failed.
    this.on("client:broker:disconnect", moveOn);
  }

  override [kGetBootstrapConnection](done: Callback<Connection>): void {
    super[kGetBootstrapConnection](done, this.#bootstrapIndex);
  }
}

export function createKafkaClusterClient(options: KafkaClusterClientOptions): KafkaClusterClient {
  return wrapLibraryClient(new FailoverClient(options));
}

/** Returns a cluster client that sends its requests over the connections of one of the library's clients. */
export function wrapLibraryClient(client: Base): KafkaClusterClient {
  const connect = async (target: BrokerTarget): Promise<Connection> => {
    if (target !== "controller") {
      return fromCallback((done) => {
        if (target === "any") client[kGetBootstrapConnection](done);
        else client[kGetConnection]({ ...target }, done);
      });
    }
    // With KRaft, any broker forwards changes and controllerId is just one of them. With ZooKeeper, only that broker
    // accepts changes.
    const { brokers: known, controllerId } = await call("any", "Metadata", [], false, false);
    const controller = known.find((broker) => broker.nodeId === controllerId);
    return connect(controller ? { host: controller.host, port: controller.port } : "any");
  };

  const findApi = async <N extends keyof Apis>(name: N): Promise<API<Arguments<N>, KafkaResponse<N>>> => {
    if (!(name in CUSTOM_KAFKA_APIS))
      return fromCallback((done) => {
        client[kGetApi](name, done);
      });
    const customApi = CUSTOM_KAFKA_APIS[name as keyof typeof CUSTOM_KAFKA_APIS];
    const known = (await client.listApis()).find(({ apiKey }) => apiKey === customApi.key);
    if (known && known.minVersion <= customApi.version && customApi.version <= known.maxVersion)
      return customApi as unknown as API<Arguments<N>, KafkaResponse<N>>;
    const range = known ? `${known.minVersion} to ${known.maxVersion}` : "none";
    throw new UnsupportedApiError(`${name} version ${customApi.version}: the brokers support ${range}`);
  };

  const call = async <N extends keyof Apis>(
    target: BrokerTarget,
    name: N,
    ...args: Arguments<N>
  ): Promise<KafkaResponse<N>> => {
    const connection = await connect(target);
    const api = await findApi(name);
    try {
      return await api.async(connection, ...args);
    } catch (error) {
      if (error instanceof ResponseError && "response" in error) return error.response as KafkaResponse<N>;
      throw error;
    }
  };

  return { call, close: () => client.close() };
}

function fromCallback<T>(start: (done: (error: Error | null, value?: T) => void) => void): Promise<T> {
  return new Promise((resolve, reject) => {
    start((error, value) => {
      if (error) reject(error);
      else resolve(value as T);
    });
  });
}
