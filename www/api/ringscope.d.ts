/**
 * Ringscope: a simulated Dynamo-style database cluster in the memory of a page or of Node. It answers DynamoDB's
 * requests, and you control its network, disks, clocks and faults.
 *
 * ```js
 * import { Cluster } from "ringscope";
 *
 * const cluster = await Cluster.new({ nodes: 5, n: 3, r: 2, w: 2, seed: 7 });
 * await cluster.send("PutItem", { TableName: "Airports", Item: { iata: { S: "SEA" } } });
 * ```
 *
 * Runs are deterministic: the same calls with the same seed give the same run in every browser. Time is
 * virtual. It passes only while a request is answered, in `advance`, and in commands such as `run 2s`.
 */

/**
 * Loads the engine once. `Cluster.new` does this itself. Call `load` to load the engine earlier, or from another
 * place than the folder of this module. In Node, importing the package loads the engine, and `source` is ignored.
 *
 * @param source The address or the content of `engine_bg.wasm`.
 */
export function load(
  source?: string | URL | Request | Response | Promise<Response> | BufferSource | WebAssembly.Module,
): Promise<void>;

/** A cluster, and the client that sends it requests. */
export class Cluster {
  /**
   * Creates a cluster.
   *
   * @throws {TypeError} if a setting is unknown or has the wrong type.
   * @throws {RingscopeError} if the settings contradict each other, such as more replicas than nodes.
   */
  static new(config?: ClusterConfig): Promise<Cluster>;

  private constructor();

  /** Virtual time since the cluster began, in milliseconds, exact to the microsecond. */
  readonly now: number;

  /**
   * Sends a request, and resolves to its output.
   *
   * Requests that are sent by the same synchronous code enter the cluster at the same virtual time, and contend:
   *
   * ```js
   * await Promise.all([cluster.send("UpdateItem", one), cluster.send("UpdateItem", other)]);
   * ```
   *
   * Rejects with a {@link DynamoDBServiceException}, or with a TypeError if the input contains a value that cannot be
   * sent, such as a function.
   */
  send<O extends Operation>(operation: O, ...input: InputArguments<O>): Promise<OutputOf<O>>;

  /** Sends a request, and returns its output synchronously. This is the fastest way. */
  sendSync<O extends Operation>(operation: O, ...input: InputArguments<O>): OutputOf<O>;

  /**
   * Sends requests that enter the cluster at the same virtual time, in this order. Returns all results
   * synchronously. A request that fails does not affect the others.
   */
  sendAll<const R extends readonly OperationRequest[]>(
    requests: R,
  ): { -readonly [I in keyof R]: PromiseSettledResult<OutputOf<R[I][0]>> };

  /**
   * Sends a request as it is sent over HTTP, with its input as DynamoDB JSON. Resolves with the status and the body
   * of the response, also for an error of DynamoDB. The AWS SDK uses this through `RingscopeHandler`.
   *
   * Each request is answered before the next one enters the cluster: use `send` for requests that contend.
   */
  request(operation: string, body: string): Promise<{ status: number; body: string }>;

  /**
   * Runs one or more lines of the scenario language, and returns their output. Examples: `crash B`, `split A B`,
   * `set w=3`, `replicas Airports SEA`, `run 2s`, `digest`.
   *
   * @throws {RingscopeError} if a line is invalid, or not possible now. The lines before it have taken effect.
   */
  command(text: string): string;

  /**
   * Imports the content of a file into a table, which is created if it does not exist: CSV, JSON, DynamoDB
   * JSON, a data file of an export to S3, the output of the AWS CLI, also compressed with gzip or Zstandard.
   * Its format and a key are recognised; `options` correct them.
   *
   * ```js
   * const file = await fetch("customers.csv");
   * const report = cluster.import(await file.arrayBuffer(), { table: "Customers", key: "id" });
   * ```
   *
   * @throws {TypeError} if an option is unknown or of a wrong type.
   * @throws {RingscopeError} if the content has no items, or no key fits them.
   */
  import(content: string | Uint8Array | ArrayBuffer, options?: ImportOptions): ImportReport;

  /**
   * Lets virtual time pass.
   *
   * @throws {TypeError} if `ms` is not a number, or negative.
   * @throws {RingscopeError} if `ms` would exceed the end of virtual time, or takes more work than one call may do.
   */
  advance(ms: number): void;

  /**
   * Calls `listener` with every event from now on, in order, before the call that caused the event returns. A
   * listener may call the cluster; the resulting events follow after all earlier ones. An error in a listener is
   * reported as an uncaught error, and does not affect other listeners.
   *
   * A cluster without a record (`record: false`) has no events for synced disks, and for messages that are only sent,
   * delivered, queued and served.
   *
   * @returns A function that unsubscribes the listener.
   */
  subscribe(listener: (event: ClusterEvent) => void): () => void;

  /** Returns the queues of the nodes that have a capacity, and the totals of the requests so far. */
  load(): ClusterLoad;

  /**
   * Returns a snapshot of the whole cluster: items, messages in flight, faults and clocks. In the same version of
   * Ringscope, a restored cluster continues exactly as the original would. Other versions restore only its data.
   */
  snapshot(): Uint8Array;

  /**
   * Replaces this cluster by that of a snapshot. From a snapshot of another version of Ringscope, only the data is
   * restored, in a new cluster with the same configuration. Then this returns a notice for the user.
   *
   * @throws {RingscopeError} of the kind `damaged`, if the snapshot is damaged. Then nothing has changed.
   */
  restore(bytes: Uint8Array | ArrayBuffer): string | undefined;

  /** Frees the cluster's memory now, without waiting for garbage collection. */
  free(): void;
}

/**
 * The settings of a cluster, with the names that the `cluster` command of the scenario language uses. Durations are
 * written `"500us"`, `"20ms"` or `"2s"`.
 */
export interface ClusterConfig {
  /** Number of nodes: 1 to 256. Default: 5. */
  nodes?: number;
  /** Vnodes per node. Default: 16. */
  vnodes?: number;
  /** Whether token ranges have random or equal sizes. Default: `"random"`. */
  placement?: "random" | "equal" | "even";
  /** Sample data in the new cluster: 40 airports, or none. */
  data?: "airports" | "none";
  /** Replicas per item. Default: 3. */
  n?: number;
  /**
   * Read quorum: the replicas that must respond to a `get` command or a strongly consistent read. Other reads of
   * DynamoDB's API use one replica. Default: 2.
   */
  r?: number;
  /** Write quorum: the replicas that must acknowledge a write. Default: 2. */
  w?: number;
  /** Seed of all random choices. Default: 1. Use a bigint above `Number.MAX_SAFE_INTEGER`. */
  seed?: number | bigint;
  /** The network between the nodes, which determines the latencies. Default: `"lan"`. */
  network?: "ideal" | "lan" | "wan" | "lnkd-ssd" | "lnkd-disk" | "ymmr";
  /** How clients choose the node that receives a request. Default: `"round-robin"`. */
  routing?: "round-robin" | "token-aware" | "healthy";
  /** The nodes that coordinate requests: the replicas of the item, or any node. Default: `"replica"`. */
  coordinator?: "replica" | "any";
  /** How long a coordinator waits for replicas. Default: `"1s"`. */
  timeout?: string;
  /** Whether fallback nodes count towards a quorum (`"sloppy"`), or only replicas. Default: `"strict"`. */
  quorum?: "strict" | "sloppy";
  /** Hinted handoff: whether another node stores a write for a replica that is down. Default: `"on"`. */
  handoff?: "on" | "off";
  /** Read repair: off, after the response to the client, or before it. Default: `"async"`. */
  repair?: "off" | "async" | "blocking";
  /**
   * Source of write timestamps: the clock of the coordinator, a hybrid logical clock, the highest timestamp in a read
   * quorum plus one, or one clock for all nodes. Default: `"wall"`.
   */
  timestamps?: "wall" | "hlc" | "quorum" | "arrival";
  /** How often a node gossips, or `"off"`. */
  gossip?: string;
  /** How often a node compares its Merkle trees with those of other replicas, or `"off"`. */
  anti_entropy?: string;
  /** Whether tombstones are removed once all replicas have them. Default: `"on"`. */
  collection?: "on" | "off" | "grace";
  /** The age at which `collection: "grace"` removes a tombstone, such as `"10s"`. */
  grace?: string;
  /** Whether requests beyond a table's provisioned throughput are refused. Default: `"on"`. */
  throttling?: "on" | "off";
  /** The load balancer: off, or what it balances between the nodes. Default: `"off"`. */
  balancer?: "off" | "storage" | "throughput";
  /**
   * `"quorum"` (the default) as in Dynamo, or `"leader"`: a leader for each partition, as in DynamoDB. With leaders,
   * the settings of quorums are refused, and those from `lease` to `split_after` apply.
   */
  replication?: "quorum" | "leader";
  /** How long a leader may read without hearing from its followers, or `"off"`. Default: `"2s"`. */
  lease?: string;
  /** The drift of a clock that a lease tolerates, in percent. Default: 1. */
  margin?: number;
  /** Whether a follower asks its peers before it starts an election. Default: `"on"`. */
  ask_peers?: "on" | "off";
  /** The interval of a leader's heartbeats. Default: `"250ms"`. */
  heartbeat?: string;
  /** The applied entries that a log keeps. Default: 64. */
  log_entries?: number;
  /** The partitions of a new table. Default: 4. */
  partitions?: number;
  /** The write units that a partition serves in a second. Default: 1000. */
  partition_writes?: number;
  /** The size at which a partition splits, in KiB. Default: 10 GB. */
  partition_kb?: number;
  /** How long a partition stays near its limit before it splits, or `"off"`. Default: `"5s"`. */
  split_after?: string;
  /** The reads and writes of one item that each node can do in a second. Default: `"off"`, for no limit. */
  capacity?: number | "off";
  /** Whether the time of such an operation varies. Default: `"exponential"`. */
  service?: "exponential" | "fixed";
  /** A node refuses an operation if so many are waiting. Default: `"off"`. */
  queue?: number | "off";
  /** What a node does with an operation whose request has timed out. Default: `"serve"`. */
  late?: "serve" | "drop";
  /**
   * Whether the cluster keeps a record of its run. With a record (the default), commands such as `undo` can go back in
   * time, and events include all messages. Without one, requests are several times as fast, and the memory does not
   * grow with the length of the run.
   */
  record?: boolean;
}

/** Why an attempt has failed. `overloaded`: a queue was full. `unavailable`: too few nodes could be reached. */
export type FailureCause = "timeout" | "overloaded" | "throttled" | "unavailable" | "other";

/** The load of a cluster. */
export interface ClusterLoad {
  readonly queues: readonly {
    readonly node: string;
    /** Operations per second. */
    readonly capacity: number;
    readonly waiting: number;
    /** The share of the last one to two seconds in which the node was busy, from 0 to 1. */
    readonly busy: number;
    /** The operations so far that found the queue full, and those that had waited for too long. */
    readonly refused: number;
    readonly skipped: number;
  }[];
  /** A request that a workload retries counts once. A cluster without a record has no totals. */
  readonly requests?: {
    readonly completed: number;
    readonly failed: number;
    readonly retries: number;
    readonly failedAttempts: Readonly<Record<FailureCause, number>>;
  };
}

/** Options of an import. Those that are missing are derived from the content. */
export interface ImportOptions {
  /** The table for the items. If the content has several tables, the one that is imported. */
  table?: string;
  /** Partition key of a new table: `"id"`, or `"id:N"` for a number, `"id:B"` for a binary. */
  key?: string;
  /** Its sort key, written in the same way. */
  sort?: string;
  /** Whether CSV columns that have only numbers become numbers. Default: they are strings, except keys. */
  numbers?: boolean;
  /** A label of the Encoding Standard, such as `"windows-1250"`. If it is guessed, the report's `format` says so. */
  encoding?: string;
  /** Separator of the cells in CSV. */
  separator?: "," | ";" | "\t" | "|" | ":" | " ";
  /** Whether the first line of CSV has the names of the columns. */
  header?: boolean;
  /** Names of the columns, for CSV without a header. */
  columns?: readonly string[];
  /** Decimal sign of numbers in CSV. */
  decimal?: "point" | "comma";
  /** Whether `""` in CSV is an empty string. Default: the item has no such attribute. */
  emptyStrings?: boolean;
}

/** The result of an import. */
export interface ImportReport {
  table: string;
  /** The key attributes of the table, such as `["id"]` or `["artist", "year:N"]`. */
  keys: string[];
  /** The recognised format, such as `"CSV in UTF-8, separator semicolon, header in line 3"`. */
  format: string;
  /** Describes the rows and columns that were skipped; empty if there are none. */
  skipped: string;
  /** Number of items written. Those with the same key replace each other. */
  imported: number;
  /** Number of items that an incremental export deletes. */
  deleted: number;
  /** Number of rows that are not a valid item, or could not be written. */
  rejected: number;
  /** The errors of the first 100 rejected rows. `line` is 0 if the rest of the content cannot be read. */
  errors: { line: number; message: string }[];
}

// Errors.

/** An error of DynamoDB. As in the AWS SDK, `name` is the type of the error. */
export class DynamoDBServiceException extends Error {
  private constructor();
  readonly name: DynamoDBErrorName;
  /** Whether the client or the server caused the error. After a server error, the request can be repeated. */
  readonly $fault: "client" | "server";
  readonly $metadata: { readonly httpStatusCode: number };
  /**
   * The stored item that did not meet the condition, if the request had
   * `ReturnValuesOnConditionCheckFailure: "ALL_OLD"` and the item exists.
   */
  readonly Item?: Item;
  /** The limit and the ARN, in a ProvisionedThroughputExceededException. */
  readonly ThrottlingReasons?: { reason: string; resource: string }[];
  /** The same in a ThrottlingException. */
  readonly throttlingReasons?: { reason: string; resource: string }[];
  /** For a cancelled transaction: the reason of each of its parts, in their order. */
  readonly CancellationReasons?: readonly {
    Code:
      | "None"
      | "ConditionalCheckFailed"
      | "TransactionConflict"
      | "ValidationError"
      | "DuplicateItem"
      | "ProvisionedThroughputExceeded"
      | "ThrottlingError";
    Message?: string;
    Item?: Item;
  }[];
}

export type DynamoDBErrorName =
  | "AccessDeniedException"
  | "BackupInUseException"
  | "BackupNotFoundException"
  | "ConditionalCheckFailedException"
  | "ConnectionClosedError"
  | "ContinuousBackupsUnavailableException"
  | "DuplicateItemException"
  | "ExpiredIteratorException"
  | "ExportConflictException"
  | "ExportNotFoundException"
  | "GlobalTableNotFoundException"
  | "IdempotentParameterMismatchException"
  | "ImportConflictException"
  | "ImportNotFoundException"
  | "InternalServerError"
  | "InvalidExportTimeException"
  | "InvalidRestoreTimeException"
  | "LimitExceededException"
  | "PointInTimeRecoveryUnavailableException"
  | "PolicyNotFoundException"
  | "ProvisionedThroughputExceededException"
  | "ResourceInUseException"
  | "ResourceNotFoundException"
  | "SerializationException"
  | "ServiceUnavailableException"
  | "TableAlreadyExistsException"
  | "TableInUseException"
  | "TableNotFoundException"
  | "ThrottlingException"
  | "TimeoutError"
  | "TransactionCanceledException"
  | "TransactionConflictException"
  | "TransactionInProgressException"
  | "TrimmedDataAccessException"
  | "UnknownOperationException"
  | "ValidationException";

/** An invalid command, configuration or snapshot, or one that is not possible now. */
export class RingscopeError extends Error {
  private constructor();
  readonly name: "RingscopeError";
  readonly kind: "invalid" | "not-found" | "refused" | "damaged";
}

/** A bug in Ringscope. This cluster can no longer be used; other clusters are not affected. */
export class BrokenInvariantError extends Error {
  private constructor();
  readonly name: "BrokenInvariantError";
}

// Events.

/** An event of the simulation. Names are those that commands take: `A` for a node, `m17` for a message. */
export type ClusterEvent =
  | StartedEvent
  | CommandedEvent
  | AskedEvent
  | AnsweredEvent
  | DepartingEvent
  | DeliveredEvent
  | DuplicatedEvent
  | StrandedEvent
  | NodeEvent
  | QueuedEvent
  | ServedEvent
  | UnservedEvent
  | BacksOffEvent
  | RetriedEvent
  | RuleActedEvent
  | WorkloadEndedEvent
  | ArchivedEvent;

export interface AnyEvent {
  /** The event's number in the run. */
  readonly seq: number;
  /** Virtual time, in milliseconds. */
  readonly at: number;
  /** The event in words, as in the trace. */
  readonly text: string;
  /** Whether it is background activity that goes on all the time, such as gossip. */
  readonly routine: boolean;
  /** The request that it is part of, such as `#3`. */
  readonly request?: string;
}

/** The cluster was created, by this `command`. */
export interface StartedEvent extends AnyEvent {
  readonly type: "started";
  readonly command: string;
}

/** A command that is not a request was run, such as a fault. `skipped`: it was scheduled, and not possible when due. */
export interface CommandedEvent extends AnyEvent {
  readonly type: "commanded" | "skipped";
  readonly command: string;
}

/** A client sends a request to the cluster. One DynamoDB request can cause several, one for each item or page. */
export interface AskedEvent extends AnyEvent {
  readonly type: "asked";
  readonly request: string;
  readonly client: string;
  /** The request in the notation of the trace, such as `put Airports/SEA`. */
  readonly command: string;
}

/** A client receives the response to a request. */
export interface AnsweredEvent extends AnyEvent {
  readonly type: "answered";
  readonly request: string;
  readonly client: string;
  readonly answer:
    | "written"
    | "read"
    | "page"
    | "changed"
    | "conditionFailed"
    | "rejected"
    | "transacted"
    | "failed";
  /** Present if the answer is `failed`. */
  readonly failure?: FailureCause;
  /** Milliseconds since the request was sent. */
  readonly took: number;
}

export interface MessageEvent extends AnyEvent {
  readonly message: string;
  /** The kind of message: `write`, `ack`, `read`, `result`, `gossip`, … */
  readonly kind: string;
  /** The sender: a node or a client. */
  readonly from: string;
  readonly to: string;
}

/** A message was sent, or a message in flight was delayed. */
export interface DepartingEvent extends MessageEvent {
  readonly type: "sent" | "delayed";
  /** The virtual time at which it will arrive, unless it is lost or delayed. */
  readonly arrivesAt: number;
}

export interface DeliveredEvent extends MessageEvent {
  readonly type: "delivered";
  /** Milliseconds between sending and delivery. */
  readonly took: number;
}

/** A message was duplicated. `copy` is the id of the second one. */
export interface DuplicatedEvent extends MessageEvent {
  readonly type: "duplicated";
  readonly copy: string;
  readonly arrivesAt: number;
}

/** A message was refused because the receiver is down, was lost, or waits until a paused receiver resumes (`held`). */
export interface StrandedEvent extends MessageEvent {
  readonly type: "refused" | "lost" | "held";
}

/** An event on one node: its disk was synced, it made a decision (`noted`), it crashed, … */
export interface NodeEvent extends AnyEvent {
  readonly type:
    | "synced"
    | "noted"
    | "crashed"
    | "restarted"
    | "resumed"
    | "clockSet"
    | "wiped"
    | "replicated"
    | "tornRecordCut";
  readonly node: string;
}

/** An event of the queue of a node with a capacity, about a message of this `kind`. */
export interface QueueEvent extends AnyEvent {
  readonly node: string;
  readonly kind: string;
}

export interface QueuedEvent extends QueueEvent {
  readonly type: "queued";
  /** The operations before it, with the one in progress. */
  readonly ahead: number;
}

export interface ServedEvent extends QueueEvent {
  readonly type: "served";
  /** Milliseconds in the queue, and of the work itself. */
  readonly waited: number;
  readonly took: number;
}

export interface UnservedEvent extends QueueEvent {
  readonly type: "unserved";
  readonly cause: "queueFull" | "late" | "expired" | "crashed" | "tableDeleted";
  readonly waited: number;
}

/** A workload will send the request that has just failed again. */
export interface BacksOffEvent extends AnyEvent {
  readonly type: "backsOff";
  readonly request: string;
}

/** The request that follows is a retry of the request `first`. Retries are counted from 1. */
export interface RetriedEvent extends AnyEvent {
  readonly type: "retried";
  readonly request: string;
  readonly first: string;
  readonly retry: number;
}

export interface RuleActedEvent extends AnyEvent {
  readonly type: "ruleActed";
  /** The `fail` or `stale` command that has acted on the request. */
  readonly command: string;
}

export interface WorkloadEndedEvent extends AnyEvent {
  readonly type: "workloadEnded";
}

/** A backup or a restore was completed, or has failed. */
export interface ArchivedEvent extends AnyEvent {
  readonly type: "archived";
}

// Attribute values. As in the AWS SDK, outputs have binary values as Uint8Array. Inputs may also have them as Base64, as
// in DynamoDB's JSON.

/** A value in an output. Numbers are strings, because they can have up to 38 digits. */
export type AttributeValue =
  | { S: string }
  | { N: string }
  | { B: Uint8Array }
  | { BOOL: boolean }
  | { NULL: true }
  | { M: Item }
  | { L: AttributeValue[] }
  | { SS: string[] }
  | { NS: string[] }
  | { BS: Uint8Array[] };

/** An item, or a key, in an output. */
export interface Item {
  [attribute: string]: AttributeValue;
}

/** Bytes, or Base64. */
export type Binary = BufferSource | string;

/** A value in an input. */
export type AttributeValueInput =
  | { S: string }
  | { N: string }
  | { B: Binary }
  | { BOOL: boolean }
  | { NULL: true }
  | { M: ItemInput }
  | { L: readonly AttributeValueInput[] }
  | { SS: readonly string[] }
  | { NS: readonly string[] }
  | { BS: readonly Binary[] };

/** An item, or a key, in an input. */
export interface ItemInput {
  readonly [attribute: string]: AttributeValueInput;
}

// Operations.

/** The input and the output of each operation (DynamoDB API Reference, version 2012-08-10). */
export interface Operations {
  BatchExecuteStatement: { input: BatchStatementsInput; output: BatchStatementsOutput };
  BatchGetItem: { input: BatchGetItemInput; output: BatchGetItemOutput };
  BatchWriteItem: { input: BatchWriteItemInput; output: BatchWriteItemOutput };
  CancelBulkOperation: { input: { readonly BulkOperationArn: string }; output: never };
  CreateBackup: { input: CreateBackupInput; output: { BackupDetails: BackupDetails } };
  CreateGlobalTable: { input: GlobalTableInput; output: never };
  CreateTable: { input: CreateTableInput; output: TableDescriptionOutput };
  DeleteBackup: { input: BackupInput; output: BackupDescriptionOutput };
  DeleteItem: { input: DeleteItemInput; output: WriteOutput };
  DeleteResourcePolicy: { input: ResourcePolicyInput; output: { RevisionId?: string } };
  DeleteTable: { input: TableInput; output: TableDescriptionOutput };
  DescribeBackup: { input: BackupInput; output: BackupDescriptionOutput };
  DescribeBulkOperation: { input: { readonly BulkOperationArn: string }; output: never };
  DescribeContinuousBackups: { input: TableInput; output: ContinuousBackupsOutput };
  DescribeContributorInsights: { input: ContributorInsightsInput; output: ContributorInsightsOutput };
  DescribeEndpoints: { input: EmptyInput; output: DescribeEndpointsOutput };
  DescribeExport: { input: { readonly ExportArn: string }; output: never };
  DescribeGlobalTable: { input: GlobalTableInput; output: never };
  DescribeGlobalTableSettings: { input: GlobalTableInput; output: never };
  DescribeImport: { input: { readonly ImportArn: string }; output: never };
  DescribeKinesisStreamingDestination: { input: TableInput; output: KinesisDestinationsOutput };
  DescribeLimits: { input: EmptyInput; output: DescribeLimitsOutput };
  DescribeStream: { input: DescribeStreamInput; output: DescribeStreamOutput };
  DescribeTable: { input: TableInput; output: DescribeTableOutput };
  DescribeTableReplicaAutoScaling: { input: TableInput; output: AutoScalingOutput };
  DescribeTimeToLive: { input: TableInput; output: DescribeTimeToLiveOutput };
  DisableKinesisStreamingDestination: { input: KinesisDestinationInput; output: KinesisDestinationOutput };
  EnableKinesisStreamingDestination: { input: KinesisDestinationInput; output: KinesisDestinationOutput };
  ExecuteStatement: { input: ExecuteStatementInput; output: ExecuteStatementOutput };
  ExecuteTransaction: { input: TransactStatementsInput; output: TransactStatementsOutput };
  ExportTableToPointInTime: { input: object; output: never };
  GetItem: { input: GetItemInput; output: GetItemOutput };
  GetRecords: { input: GetRecordsInput; output: GetRecordsOutput };
  GetResourcePolicy: { input: ResourcePolicyInput; output: { Policy: string; RevisionId: string } };
  GetShardIterator: { input: GetShardIteratorInput; output: { ShardIterator: string } };
  ImportTable: { input: object; output: never };
  ListBackups: { input: ListBackupsInput; output: ListBackupsOutput };
  ListBulkOperations: { input: EmptyInput; output: { BulkOperationsSummaryList: [] } };
  ListContributorInsights: { input: ListContributorInsightsInput; output: ListContributorInsightsOutput };
  ListExports: { input: EmptyInput; output: { ExportSummaries: [] } };
  ListGlobalTables: { input: EmptyInput; output: { GlobalTables: [] } };
  ListImports: { input: EmptyInput; output: { ImportSummaryList: [] } };
  ListStreams: { input: ListStreamsInput; output: ListStreamsOutput };
  ListTables: { input: ListTablesInput; output: ListTablesOutput };
  ListTagsOfResource: { input: ListTagsOfResourceInput; output: ListTagsOfResourceOutput };
  PutItem: { input: PutItemInput; output: WriteOutput };
  PutResourcePolicy: { input: PutResourcePolicyInput; output: { RevisionId: string } };
  Query: { input: QueryInput; output: PageOutput };
  RestoreTableFromBackup: { input: RestoreFromBackupInput; output: RestoredTableOutput };
  RestoreTableToPointInTime: { input: RestoreToInstantInput; output: RestoredTableOutput };
  Scan: { input: ScanInput; output: PageOutput };
  SearchVectors: { input: SearchVectorsInput; output: SearchVectorsOutput };
  StartBulkPutItems: { input: object; output: never };
  TagResource: { input: TagResourceInput; output: EmptyOutput };
  TransactGetItems: { input: TransactGetItemsInput; output: TransactGetItemsOutput };
  TransactWriteItems: { input: TransactWriteItemsInput; output: TransactWriteItemsOutput };
  UntagResource: { input: UntagResourceInput; output: EmptyOutput };
  UpdateContinuousBackups: { input: UpdateContinuousBackupsInput; output: ContinuousBackupsOutput };
  UpdateContributorInsights: { input: UpdateContributorInsightsInput; output: ContributorInsightsSummary };
  UpdateGlobalTable: { input: GlobalTableInput; output: never };
  UpdateGlobalTableSettings: { input: GlobalTableInput; output: never };
  UpdateItem: { input: UpdateItemInput; output: WriteOutput };
  UpdateKinesisStreamingDestination: { input: UpdateKinesisInput; output: KinesisDestinationOutput };
  UpdateTable: { input: UpdateTableInput; output: TableDescriptionOutput };
  UpdateTableReplicaAutoScaling: { input: UpdateAutoScalingInput; output: AutoScalingOutput };
  UpdateTimeToLive: { input: UpdateTimeToLiveInput; output: UpdateTimeToLiveOutput };
}

/** Global tables of version 2017.11.29, which AWS has retired: these operations return an error. */
export interface GlobalTableInput {
  readonly GlobalTableName: string;
}

/** The settings in which one region of a global table differs from the others. */
export interface ReplicaSettings extends ReadOverrides {
  RegionName: string;
  KMSMasterKeyId?: string;
  GlobalSecondaryIndexes?: readonly (ReadOverrides & { IndexName: string })[];
}

export interface ReadOverrides {
  ProvisionedThroughputOverride?: { ReadCapacityUnits?: number };
  OnDemandThroughputOverride?: { MaxReadRequestUnits?: number };
}

export interface ReplicaAction extends ReplicaSettings {
  TableClassOverride?: "STANDARD" | "STANDARD_INFREQUENT_ACCESS";
}

export interface ReplicaDescription extends ReplicaSettings {
  ReplicaStatus: "CREATING" | "ACTIVE";
  ReplicaArn: string;
  ReplicaTableClassSummary?: { TableClass: "STANDARD" | "STANDARD_INFREQUENT_ACCESS" };
}

export interface ScalingPolicy {
  PolicyName?: string;
  TargetTrackingScalingPolicyConfiguration: {
    TargetValue: number;
    DisableScaleIn?: boolean;
    ScaleInCooldown?: number;
    ScaleOutCooldown?: number;
  };
}

/** Auto scaling is stored and described. No throughput follows it. */
export interface AutoScaling {
  MinimumUnits?: number;
  MaximumUnits?: number;
  AutoScalingDisabled?: boolean;
  AutoScalingRoleArn?: string;
}

export type AutoScalingUpdate = AutoScaling & { ScalingPolicyUpdate?: ScalingPolicy };
export type AutoScalingDescription = AutoScaling & { ScalingPolicies: ScalingPolicy[] };

export interface UpdateAutoScalingInput extends TableInput {
  ProvisionedWriteCapacityAutoScalingUpdate?: AutoScalingUpdate;
  GlobalSecondaryIndexUpdates?: readonly { IndexName: string; ProvisionedWriteCapacityAutoScalingUpdate?: AutoScalingUpdate }[];
  ReplicaUpdates?: readonly {
    RegionName: string;
    ReplicaProvisionedReadCapacityAutoScalingUpdate?: AutoScalingUpdate;
    ReplicaGlobalSecondaryIndexUpdates?: readonly {
      IndexName: string;
      ProvisionedReadCapacityAutoScalingUpdate?: AutoScalingUpdate;
    }[];
  }[];
}

export interface AutoScalingOutput {
  TableAutoScalingDescription: {
    TableName: string;
    TableStatus: "ACTIVE";
    Replicas: {
      RegionName: string;
      ReplicaStatus: "CREATING" | "ACTIVE";
      ReplicaProvisionedReadCapacityAutoScalingSettings: AutoScalingDescription;
      ReplicaProvisionedWriteCapacityAutoScalingSettings: AutoScalingDescription;
      GlobalSecondaryIndexes: {
        IndexName: string;
        IndexStatus: "CREATING" | "ACTIVE";
        ProvisionedReadCapacityAutoScalingSettings: AutoScalingDescription;
        ProvisionedWriteCapacityAutoScalingSettings: AutoScalingDescription;
      }[];
    }[];
  };
}

export type ContributorInsightsInput = TableInput & { readonly IndexName?: string };

export type ContributorInsightsMode = "ACCESSED_AND_THROTTLED_KEYS" | "THROTTLED_KEYS";

export type UpdateContributorInsightsInput = ContributorInsightsInput & {
  readonly ContributorInsightsAction: "ENABLE" | "DISABLE";
  readonly ContributorInsightsMode?: ContributorInsightsMode;
};

export interface ContributorInsightsSummary {
  TableName: string;
  IndexName?: string;
  ContributorInsightsStatus: "ENABLING" | "ENABLED" | "DISABLING" | "DISABLED";
  ContributorInsightsMode?: ContributorInsightsMode;
}

export interface ContributorInsightsOutput extends ContributorInsightsSummary {
  ContributorInsightsRuleList?: string[];
  LastUpdateDateTime?: number;
}

export interface ListContributorInsightsInput {
  readonly TableName?: string;
  readonly MaxResults?: number;
  readonly NextToken?: string;
}

export interface ListContributorInsightsOutput {
  ContributorInsightsSummaries: ContributorInsightsSummary[];
  NextToken?: string;
}

/** The precision of the times in a Kinesis data stream. */
export interface KinesisPrecision {
  ApproximateCreationDateTimePrecision?: "MILLISECOND" | "MICROSECOND";
}

export type KinesisDestinationInput = TableInput & {
  readonly StreamArn: string;
  readonly EnableKinesisStreamingConfiguration?: KinesisPrecision;
};

export type UpdateKinesisInput = TableInput & {
  readonly StreamArn: string;
  readonly UpdateKinesisStreamingConfiguration: KinesisPrecision;
};

export interface KinesisDestinationOutput {
  TableName: string;
  StreamArn: string;
  DestinationStatus: "ENABLING" | "DISABLING" | "UPDATING";
  EnableKinesisStreamingConfiguration?: KinesisPrecision;
  UpdateKinesisStreamingConfiguration?: KinesisPrecision;
}

export interface KinesisDestinationsOutput {
  TableName: string;
  KinesisDataStreamDestinations: (KinesisPrecision & {
    StreamArn: string;
    DestinationStatus: "ACTIVE" | "DISABLED";
  })[];
}

export type Operation = keyof Operations;
export type InputOf<O extends Operation> = Operations[O]["input"];
export type OutputOf<O extends Operation> = Operations[O]["output"];
/** The input. It is optional for operations that require no parameters. */
export type InputArguments<O extends Operation> =
  {} extends InputOf<O> ? [input?: InputOf<O>] : [input: InputOf<O>];
/** A request for {@link Cluster.sendAll}. */
export type OperationRequest = {
  [O in Operation]: readonly [operation: O, ...input: InputArguments<O>];
}[Operation];

export interface EmptyInput {}
export interface EmptyOutput {}

type ReturnConsumedCapacity = "INDEXES" | "TOTAL" | "NONE";
type ComparisonOperator =
  | "EQ"
  | "NE"
  | "LE"
  | "LT"
  | "GE"
  | "GT"
  | "NOT_NULL"
  | "NULL"
  | "CONTAINS"
  | "NOT_CONTAINS"
  | "BEGINS_WITH"
  | "IN"
  | "BETWEEN";
type Select = "ALL_ATTRIBUTES" | "ALL_PROJECTED_ATTRIBUTES" | "SPECIFIC_ATTRIBUTES" | "COUNT";
type Names = { readonly [placeholder: string]: string };

/** A comparison in a legacy parameter. Expressions have replaced these. */
export interface Comparison {
  ComparisonOperator: ComparisonOperator;
  AttributeValueList?: readonly AttributeValueInput[];
}

/** The condition on an attribute in the legacy parameter `Expected`. */
export interface ExpectedAttributeValue extends Partial<Comparison> {
  Value?: AttributeValueInput;
  Exists?: boolean;
}

interface Conditional {
  ConditionExpression?: string;
  ExpressionAttributeNames?: Names;
  ExpressionAttributeValues?: ItemInput;
  ReturnValuesOnConditionCheckFailure?: "ALL_OLD" | "NONE";
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
  ReturnItemCollectionMetrics?: "SIZE" | "NONE";
  Expected?: { readonly [attribute: string]: ExpectedAttributeValue };
  ConditionalOperator?: "AND" | "OR";
}

export interface PutItemInput extends TableInput, Conditional {
  Item: ItemInput;
  ReturnValues?: "NONE" | "ALL_OLD";
}

export interface DeleteItemInput extends TableInput, Conditional {
  Key: ItemInput;
  ReturnValues?: "NONE" | "ALL_OLD";
}

export interface UpdateItemInput extends TableInput, Conditional {
  Key: ItemInput;
  UpdateExpression?: string;
  ReturnValues?: "NONE" | "ALL_OLD" | "ALL_NEW" | "UPDATED_OLD" | "UPDATED_NEW";
  AttributeUpdates?: {
    readonly [attribute: string]: {
      Value?: AttributeValueInput;
      Action?: "ADD" | "PUT" | "DELETE";
    };
  };
}

export interface WriteOutput {
  /** The attributes that `ReturnValues` requests. */
  Attributes?: Item;
  ConsumedCapacity?: ConsumedCapacity;
  ItemCollectionMetrics?: ItemCollectionMetrics;
}

interface Reading {
  /** Whether the read is strongly consistent. Default: false, which reads one replica. */
  ConsistentRead?: boolean;
  ProjectionExpression?: string;
  ExpressionAttributeNames?: Names;
  AttributesToGet?: readonly string[];
}

export interface GetItemInput extends TableInput, Reading {
  Key: ItemInput;
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface GetItemOutput {
  /** Missing if there is no such item. */
  Item?: Item;
  ConsumedCapacity?: ConsumedCapacity;
}

interface Paging extends TableInput, Reading {
  IndexName?: string;
  /** The maximum number of items to evaluate, before the filter. */
  Limit?: number;
  Select?: Select;
  FilterExpression?: string;
  ExpressionAttributeValues?: ItemInput;
  /** The `LastEvaluatedKey` of the previous page. */
  ExclusiveStartKey?: ItemInput;
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
  ConditionalOperator?: "AND" | "OR";
}

export interface QueryInput extends Paging {
  KeyConditionExpression?: string;
  /** False: in descending order of the sort key. */
  ScanIndexForward?: boolean;
  KeyConditions?: { readonly [attribute: string]: Comparison };
  QueryFilter?: { readonly [attribute: string]: Comparison };
}

export interface ScanInput extends Paging {
  Segment?: number;
  TotalSegments?: number;
  ScanFilter?: { readonly [attribute: string]: Comparison };
}

export interface PageOutput {
  /** Missing with `Select: "COUNT"`. */
  Items?: Item[];
  Count: number;
  ScannedCount: number;
  /** The `ExclusiveStartKey` of the next page; missing on the last page. */
  LastEvaluatedKey?: Item;
  ConsumedCapacity?: ConsumedCapacity;
}

export interface SearchVectorsInput extends TableInput {
  IndexName: string;
  /** One number for each dimension of the index. */
  SearchVector: readonly { readonly N: string }[];
  /** The number of results, from 1 to 100. */
  TopK: number;
  /** Required if the index has a partition key (`HASH`). */
  SearchConditionExpression?: string;
  ProjectionExpression?: string;
  ExpressionAttributeNames?: Names;
  ExpressionAttributeValues?: ItemInput;
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface SearchVectorsOutput {
  /** The most similar item first. An item has its vector only if the projection names it. */
  SearchResults: { Item: Item; Score: number }[];
  ConsumedCapacity?: { VectorSearchRequestBytes: number };
}

/** The keys to read in one table, and how to read them. */
export interface KeysAndAttributes extends Reading {
  Keys: readonly ItemInput[];
}

export interface BatchGetItemInput {
  RequestItems: { readonly [table: string]: KeysAndAttributes };
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface BatchGetItemOutput {
  Responses: { [table: string]: Item[] };
  /** The part of the request that was not processed: send it again. */
  UnprocessedKeys: {
    [table: string]: {
      Keys: Item[];
      ConsistentRead?: boolean;
      ProjectionExpression?: string;
      ExpressionAttributeNames?: { [placeholder: string]: string };
      AttributesToGet?: string[];
    };
  };
  ConsumedCapacity?: ConsumedCapacity[];
}

interface TransactPart extends TableInput {
  ConditionExpression?: string;
  ExpressionAttributeNames?: Names;
  ExpressionAttributeValues?: ItemInput;
  ReturnValuesOnConditionCheckFailure?: "ALL_OLD" | "NONE";
}

export type TransactWriteItem =
  | { ConditionCheck: TransactPart & { Key: ItemInput; ConditionExpression: string } }
  | { Put: TransactPart & { Item: ItemInput } }
  | { Delete: TransactPart & { Key: ItemInput } }
  | { Update: TransactPart & { Key: ItemInput; UpdateExpression: string } };

/** Either all parts are applied, or none. */
export interface TransactWriteItemsInput {
  TransactItems: readonly TransactWriteItem[];
  /** A request that is repeated with the same token is applied only once. */
  ClientRequestToken?: string;
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
  ReturnItemCollectionMetrics?: "SIZE" | "NONE";
}

export interface TransactWriteItemsOutput {
  ConsumedCapacity?: ConsumedCapacity[];
  ItemCollectionMetrics?: { [table: string]: ItemCollectionMetrics[] };
}

/** Reads all items as of the same time. */
export interface TransactGetItemsInput {
  TransactItems: readonly { Get: Pick<GetItemInput, "TableName" | "Key" | "ProjectionExpression" | "ExpressionAttributeNames"> }[];
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface TransactGetItemsOutput {
  /** In the order of the request. `Item` is missing if there is no such item. */
  Responses: { Item?: Item }[];
  ConsumedCapacity?: ConsumedCapacity[];
}

export type WriteRequest =
  | { PutRequest: { Item: ItemInput } }
  | { DeleteRequest: { Key: ItemInput } };

export interface BatchWriteItemInput {
  RequestItems: { readonly [table: string]: readonly WriteRequest[] };
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
  ReturnItemCollectionMetrics?: "SIZE" | "NONE";
}

export interface BatchWriteItemOutput {
  /** The part of the request that was not processed: send it again. */
  UnprocessedItems: {
    [table: string]: ({ PutRequest: { Item: Item } } | { DeleteRequest: { Key: Item } })[];
  };
  ItemCollectionMetrics?: { [table: string]: ItemCollectionMetrics[] };
  ConsumedCapacity?: ConsumedCapacity[];
}

/** A PartiQL statement, with a value for each `?` in it. */
export interface Statement {
  Statement: string;
  Parameters?: readonly AttributeValueInput[];
  /** Whether a SELECT is strongly consistent. */
  ConsistentRead?: boolean;
  ReturnValuesOnConditionCheckFailure?: "ALL_OLD" | "NONE";
}

export interface ExecuteStatementInput extends Statement {
  /** The maximum number of items to evaluate, before the filter. */
  Limit?: number;
  /** The `NextToken` of the previous page. */
  NextToken?: string;
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface ExecuteStatementOutput {
  /** The items that a SELECT found, or that a write returns. */
  Items: Item[];
  /** Missing on the last page. */
  NextToken?: string;
  LastEvaluatedKey?: Item;
  ConsumedCapacity?: ConsumedCapacity;
}

export interface BatchStatementsInput {
  Statements: readonly Statement[];
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface BatchStatementsOutput {
  /** One for each statement, in their order. */
  Responses: {
    Error?: { Code: string; Message: string; Item?: Item };
    TableName?: string;
    Item?: Item;
  }[];
  ConsumedCapacity?: ConsumedCapacity[];
}

export interface TransactStatementsInput {
  /** Either all statements read, or all write. */
  TransactStatements: readonly Omit<Statement, "ConsistentRead">[];
  /** A request that is repeated with the same token is applied only once. */
  ClientRequestToken?: string;
  ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface TransactStatementsOutput {
  /** The items that were read, in the order of the statements; empty for writes. */
  Responses: { Item?: Item }[];
  ConsumedCapacity?: ConsumedCapacity[];
}

export interface ConsumedCapacity {
  TableName: string;
  CapacityUnits: number;
  Table?: { CapacityUnits: number };
  LocalSecondaryIndexes?: { [index: string]: { CapacityUnits: number } };
  GlobalSecondaryIndexes?: { [index: string]: { CapacityUnits: number } };
  VectorIndexes?: { [index: string]: { VectorWriteRequestBytes: number } };
}

export interface ItemCollectionMetrics {
  ItemCollectionKey: Item;
  SizeEstimateRangeGB: number[];
}

export interface ResourcePolicyInput {
  ResourceArn: string;
  ExpectedRevisionId?: string;
}

export interface PutResourcePolicyInput extends ResourcePolicyInput {
  Policy: string;
  ConfirmRemoveSelfResourceAccess?: boolean;
}

export interface TableInput {
  TableName: string;
}

export interface AttributeDefinition {
  AttributeName: string;
  AttributeType: "S" | "N" | "B";
}

export interface KeySchemaElement {
  AttributeName: string;
  KeyType: "HASH" | "RANGE";
}

export interface Projection {
  ProjectionType?: "ALL" | "KEYS_ONLY" | "INCLUDE";
  NonKeyAttributes?: readonly string[];
}

export interface ProvisionedThroughput {
  ReadCapacityUnits: number;
  WriteCapacityUnits: number;
}

export interface LocalSecondaryIndex {
  IndexName: string;
  KeySchema: readonly KeySchemaElement[];
  Projection: Projection;
}

/** Up to four attributes in each of its keys. */
export interface GlobalSecondaryIndex extends LocalSecondaryIndex {
  ProvisionedThroughput?: ProvisionedThroughput;
}

export interface VectorIndex {
  IndexName: string;
  VectorAttribute: { AttributeName: string };
  /** The attributes that the condition of a search can use. */
  SearchSchema?: readonly {
    AttributeName: string;
    SearchSchemaElementType: "HASH" | "INLINE_FILTER";
  }[];
  Projection: Projection;
  /** From 1 to 4,096. */
  Dimensions: number;
  DistanceFunction: "COSINE" | "DOT_PRODUCT" | "EUCLIDEAN";
}

export interface Tag {
  Key: string;
  Value: string;
}

export type StreamViewType = "KEYS_ONLY" | "NEW_IMAGE" | "OLD_IMAGE" | "NEW_AND_OLD_IMAGES";

export interface StreamSpecification {
  StreamEnabled: boolean;
  /** Required if the stream is enabled. */
  StreamViewType?: StreamViewType;
}

export interface CreateTableInput extends TableInput {
  AttributeDefinitions: readonly AttributeDefinition[];
  KeySchema: readonly KeySchemaElement[];
  BillingMode?: "PROVISIONED" | "PAY_PER_REQUEST";
  ProvisionedThroughput?: ProvisionedThroughput;
  LocalSecondaryIndexes?: readonly LocalSecondaryIndex[];
  GlobalSecondaryIndexes?: readonly GlobalSecondaryIndex[];
  VectorIndexes?: readonly VectorIndex[];
  StreamSpecification?: StreamSpecification;
  Tags?: readonly Tag[];
  TableClass?: "STANDARD" | "STANDARD_INFREQUENT_ACCESS";
  DeletionProtectionEnabled?: boolean;
  ResourcePolicy?: string;
}

export interface UpdateTableInput extends TableInput {
  AttributeDefinitions?: readonly AttributeDefinition[];
  BillingMode?: "PROVISIONED" | "PAY_PER_REQUEST";
  ProvisionedThroughput?: ProvisionedThroughput;
  GlobalSecondaryIndexUpdates?: readonly (
    | { Create: GlobalSecondaryIndex }
    | { Update: { IndexName: string; ProvisionedThroughput: ProvisionedThroughput } }
    | { Delete: { IndexName: string } }
  )[];
  ReplicaUpdates?: readonly ({ Create: ReplicaAction } | { Update: ReplicaAction } | { Delete: { RegionName: string } })[];
  GlobalTableWitnessUpdates?: readonly ({ Create: { RegionName: string } } | { Delete: { RegionName: string } })[];
  MultiRegionConsistency?: "EVENTUAL" | "STRONG";
  VectorIndexUpdates?: readonly ({ Create: VectorIndex } | { Delete: { IndexName: string } })[];
  StreamSpecification?: StreamSpecification;
  TableClass?: "STANDARD" | "STANDARD_INFREQUENT_ACCESS";
  DeletionProtectionEnabled?: boolean;
}

export interface TableDescriptionOutput {
  TableDescription: TableDescription;
}

export interface DescribeTableOutput {
  Table: TableDescription;
}

export interface ProvisionedThroughputDescription extends ProvisionedThroughput {
  NumberOfDecreasesToday: number;
}

export interface TableDescription {
  AttributeDefinitions: AttributeDefinition[];
  TableName: string;
  KeySchema: KeySchemaElement[];
  TableStatus: "CREATING" | "UPDATING" | "DELETING" | "ACTIVE";
  /** Seconds since 1970, of virtual time. */
  CreationDateTime: number;
  ProvisionedThroughput: ProvisionedThroughputDescription;
  TableSizeBytes: number;
  ItemCount: number;
  TableArn: string;
  TableId: string;
  BillingModeSummary?: {
    BillingMode: "PAY_PER_REQUEST";
    LastUpdateToPayPerRequestDateTime: number;
  };
  LocalSecondaryIndexes?: LocalSecondaryIndexDescription[];
  GlobalSecondaryIndexes?: GlobalSecondaryIndexDescription[];
  VectorIndexes?: VectorIndexDescription[];
  StreamSpecification?: StreamSpecification;
  LatestStreamLabel?: string;
  LatestStreamArn?: string;
  TableClassSummary?: { TableClass: "STANDARD_INFREQUENT_ACCESS" };
  GlobalTableVersion?: "2019.11.21";
  /** The other regions of a global table. */
  Replicas?: ReplicaDescription[];
  GlobalTableWitnesses?: { RegionName: string; WitnessStatus: "ACTIVE" }[];
  MultiRegionConsistency?: "STRONG";
  DeletionProtectionEnabled: boolean;
}

export interface LocalSecondaryIndexDescription extends BackedUpIndex {
  IndexSizeBytes: number;
  ItemCount: number;
  IndexArn: string;
}

export interface GlobalSecondaryIndexDescription extends LocalSecondaryIndexDescription {
  IndexStatus: "CREATING" | "DELETING" | "ACTIVE";
  Backfilling?: true;
  ProvisionedThroughput: ProvisionedThroughputDescription;
}

export interface VectorIndexDescription extends VectorIndex {
  IndexStatus: "CREATING" | "DELETING" | "ACTIVE";
  Backfilling?: boolean;
  IndexSizeBytes: number;
  ItemCount: number;
  IndexArn: string;
}

export interface ListTablesInput {
  ExclusiveStartTableName?: string;
  Limit?: number;
}

export interface ListTablesOutput {
  TableNames: string[];
  LastEvaluatedTableName?: string;
}

export interface TimeToLiveSpecification {
  Enabled: boolean;
  AttributeName: string;
}

export interface UpdateTimeToLiveInput extends TableInput {
  TimeToLiveSpecification: TimeToLiveSpecification;
}

export interface UpdateTimeToLiveOutput {
  TimeToLiveSpecification: TimeToLiveSpecification;
}

export interface DescribeTimeToLiveOutput {
  TimeToLiveDescription: { TimeToLiveStatus: "ENABLED" | "DISABLED"; AttributeName?: string };
}

export interface TagResourceInput {
  ResourceArn: string;
  Tags: readonly Tag[];
}

export interface UntagResourceInput {
  ResourceArn: string;
  TagKeys: readonly string[];
}

export interface ListTagsOfResourceInput {
  ResourceArn: string;
  NextToken?: string;
}

export interface ListTagsOfResourceOutput {
  Tags: Tag[];
}

export interface DescribeLimitsOutput {
  AccountMaxReadCapacityUnits: number;
  AccountMaxWriteCapacityUnits: number;
  TableMaxReadCapacityUnits: number;
  TableMaxWriteCapacityUnits: number;
}

export interface DescribeEndpointsOutput {
  Endpoints: { Address: string; CachePeriodInMinutes: number }[];
}

export interface ListStreamsInput {
  TableName?: string;
  Limit?: number;
  ExclusiveStartStreamArn?: string;
}

export interface ListStreamsOutput {
  Streams: { StreamArn: string; TableName: string; StreamLabel: string }[];
  LastEvaluatedStreamArn?: string;
}

export interface DescribeStreamInput {
  StreamArn: string;
  Limit?: number;
  ExclusiveStartShardId?: string;
  ShardFilter?: { Type: "CHILD_SHARDS"; ShardId: string };
}

export interface DescribeStreamOutput {
  StreamDescription: {
    StreamArn: string;
    StreamLabel: string;
    StreamStatus: "ENABLED" | "DISABLED";
    StreamViewType: StreamViewType;
    /** Seconds since 1970, of virtual time. */
    CreationRequestDateTime: number;
    TableName: string;
    KeySchema: KeySchemaElement[];
    Shards: {
      ShardId: string;
      SequenceNumberRange: { StartingSequenceNumber: string; EndingSequenceNumber?: string };
    }[];
  };
}

export interface GetShardIteratorInput {
  StreamArn: string;
  ShardId: string;
  ShardIteratorType:
    | "TRIM_HORIZON"
    | "LATEST"
    | "AT_SEQUENCE_NUMBER"
    | "AFTER_SEQUENCE_NUMBER"
    | "AT_TIMESTAMP";
  SequenceNumber?: string;
  Timestamp?: number;
}

export interface GetRecordsInput {
  ShardIterator: string;
  Limit?: number;
}

export interface GetRecordsOutput {
  Records: StreamRecord[];
  /** Missing when the shard is closed and all its records were read. */
  NextShardIterator?: string;
}

export interface StreamRecord {
  eventID: string;
  eventName: "INSERT" | "MODIFY" | "REMOVE";
  eventVersion: string;
  /** The TTL service, if the item was deleted because it had expired. */
  userIdentity?: { PrincipalId: string; Type: string };
  eventSource: "aws:dynamodb";
  awsRegion: string;
  dynamodb: {
    /** Seconds since 1970, of virtual time. */
    ApproximateCreationDateTime: number;
    Keys: Item;
    NewImage?: Item;
    OldImage?: Item;
    SequenceNumber: string;
    SizeBytes: number;
    StreamViewType: StreamViewType;
  };
}

export interface CreateBackupInput extends TableInput {
  BackupName: string;
}

export interface BackupInput {
  BackupArn: string;
}

export interface BackupDetails {
  BackupArn: string;
  BackupName: string;
  BackupSizeBytes: number;
  BackupStatus: "CREATING" | "AVAILABLE" | "DELETED";
  BackupType: "USER";
  /** Seconds since 1970, of virtual time, as in all dates here. */
  BackupCreationDateTime: number;
}

export interface BackupDescriptionOutput {
  BackupDescription: {
    BackupDetails: BackupDetails;
    /** The table at the time of the backup. */
    SourceTableDetails: {
      TableName: string;
      TableId: string;
      TableArn: string;
      TableSizeBytes: number;
      KeySchema: KeySchemaElement[];
      TableCreationDateTime: number;
      ProvisionedThroughput: ProvisionedThroughputDescription;
      ItemCount: number;
      BillingMode: "PROVISIONED" | "PAY_PER_REQUEST";
    };
    SourceTableFeatureDetails: {
      LocalSecondaryIndexes?: BackedUpIndex[];
      GlobalSecondaryIndexes?: (BackedUpIndex & {
        ProvisionedThroughput: ProvisionedThroughputDescription;
      })[];
      VectorIndexes?: VectorIndex[];
      TimeToLiveDescription?: { TimeToLiveStatus: "ENABLED"; AttributeName: string };
    };
  };
}

export interface BackedUpIndex {
  IndexName: string;
  KeySchema: KeySchemaElement[];
  Projection: { ProjectionType: "ALL" | "KEYS_ONLY" | "INCLUDE"; NonKeyAttributes?: string[] };
}

export interface ListBackupsInput {
  TableName?: string;
  Limit?: number;
  TimeRangeLowerBound?: number;
  TimeRangeUpperBound?: number;
  ExclusiveStartBackupArn?: string;
  BackupType?: "USER" | "SYSTEM" | "AWS_BACKUP" | "ALL";
}

export interface ListBackupsOutput {
  BackupSummaries: (BackupDetails & { TableName: string; TableId: string; TableArn: string })[];
  LastEvaluatedBackupArn?: string;
}

/** The name of the new table, and the settings in which it differs from its source. */
export interface RestoreOverrides {
  TargetTableName: string;
  BillingModeOverride?: "PROVISIONED" | "PAY_PER_REQUEST";
  ProvisionedThroughputOverride?: ProvisionedThroughput;
  LocalSecondaryIndexOverride?: readonly LocalSecondaryIndex[];
  GlobalSecondaryIndexOverride?: readonly GlobalSecondaryIndex[];
  VectorIndexOverride?: readonly VectorIndex[];
}

export interface RestoreFromBackupInput extends RestoreOverrides {
  BackupArn: string;
}

export interface RestoreToInstantInput extends RestoreOverrides {
  SourceTableName?: string;
  SourceTableArn?: string;
  /** Seconds since 1970, of virtual time. */
  RestoreDateTime?: number;
  UseLatestRestorableTime?: boolean;
}

export interface RestoredTableOutput {
  TableDescription: TableDescription & {
    RestoreSummary: {
      SourceBackupArn?: string;
      SourceTableArn: string;
      RestoreDateTime: number;
      RestoreInProgress: boolean;
    };
  };
}

export interface UpdateContinuousBackupsInput extends TableInput {
  PointInTimeRecoverySpecification: {
    PointInTimeRecoveryEnabled: boolean;
    /** From 1 to 35. Default: 35. */
    RecoveryPeriodInDays?: number;
  };
}

export interface ContinuousBackupsOutput {
  ContinuousBackupsDescription: {
    ContinuousBackupsStatus: "ENABLED";
    PointInTimeRecoveryDescription: {
      PointInTimeRecoveryStatus: "ENABLED" | "DISABLED";
      RecoveryPeriodInDays?: number;
      EarliestRestorableDateTime?: number;
      LatestRestorableDateTime?: number;
    };
  };
}
