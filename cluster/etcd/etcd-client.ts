// A gRPC client for one etcd server. Calls have a timeout and are never retried silently; watches are streams
// with backpressure. It handles messages and errors only: the meaning of keys and revisions is in
// `cluster/etcd/etcd-store.ts`.
import { fileURLToPath } from "node:url";
import {
  type ChannelCredentials,
  type ClientDuplexStream,
  type ClientReadableStream,
  type ClientUnaryCall,
  credentials,
  type GrpcObject,
  loadPackageDefinition,
  Metadata,
  type ServiceClientConstructor,
  type ServiceError,
} from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import { StoreUnavailable } from "../store.ts";
import type { EtcdCredentials } from "./etcd-credentials.ts";
import {
  type Calls,
  type RangeAnswer,
  type StatusAnswer,
  type TransactionAnswer,
  toStoreError,
  type WatchAnswer,
  type WireAlarm,
  type WireMember,
  type WireRange,
  type WireTransaction,
} from "./etcd-wire.ts";

export interface EtcdAddress {
  /** `host:port`, or `unix:PATH`. */
  readonly address: string;
  /**
   * TLS credentials. If absent the connection is unencrypted, for a local server that only we can
   * reach.
   */
  readonly tls?: {
    readonly credentials: EtcdCredentials;
    /**
     * The DNS name that the server's certificate must contain. Checking the IP address would not identify the
     * server, because the certificate of every box that runs etcd is also valid for 127.0.0.1.
     */
    readonly serverName: string;
  };
}

export interface EtcdClientOptions extends EtcdAddress {
  readonly clock: { now(): number };
  /** Timeout of a call, in ms. */
  readonly timeoutMs?: number;
  /**
   * Returns a signal that aborts when the current leader steps down. Pending calls are then cancelled,
   * because they may be lost and the server would hold them for seconds.
   */
  readonly reign?: () => AbortSignal;
}

/**
 * Default timeout of a call, longer than a leader election. A person at a card reader does not wait this
 * long, because the calling code has its own, shorter timeout.
 */
export const defaultTimeoutMs = 5_000;

const channelOptions = {
  // No gRPC retries: the layer that knows a transaction's conditions decides whether to retry.
  "grpc.enable_retries": 0,
  // A full range, or a watch that is catching up, exceeds the library's default of 4 MB.
  "grpc.max_receive_message_length": -1,
  "grpc.max_send_message_length": -1,
  // Short back-off, so that a restarted server is reconnected quickly.
  "grpc.initial_reconnect_backoff_ms": 100,
  "grpc.max_reconnect_backoff_ms": 1_000,
  // Keepalive pings detect a half-open connection. The server allows one ping every five seconds.
  "grpc.keepalive_time_ms": 10_000,
  "grpc.keepalive_timeout_ms": 3_000,
} as const;

type Unary = (
  request: object,
  metadata: Metadata,
  options: { deadline: number },
  done: (error: ServiceError | null, answer: never) => void,
) => ClientUnaryCall;
type OpenWatch = (metadata: Metadata) => ClientDuplexStream<object, WatchAnswer>;
type OpenSnapshot = (request: object, metadata: Metadata) => ClientReadableStream<{ readonly blob: Buffer }>;
type Stream = ReturnType<OpenWatch> | ReturnType<OpenSnapshot>;
type Service = InstanceType<ServiceClientConstructor>;

type ServiceName = "KV" | "Watch" | "Cluster" | "Maintenance";

const serviceOf: Readonly<Record<keyof Calls, ServiceName>> = {
  Range: "KV",
  Txn: "KV",
  Compact: "KV",
  MemberList: "Cluster",
  MemberAdd: "Cluster",
  MemberPromote: "Cluster",
  MemberRemove: "Cluster",
  MemberUpdate: "Cluster",
  Status: "Maintenance",
  MoveLeader: "Maintenance",
  HashKV: "Maintenance",
  Alarm: "Maintenance",
  Defragment: "Maintenance",
};

/** Traits of a call: whether it may write, whether it works without a leader, and its timeout. */
interface CallTraits {
  readonly writes?: boolean;
  readonly leaderless?: boolean;
  readonly timeoutMs?: number;
}

type MemberChange = Exclude<Extract<keyof Calls, `Member${string}`>, "MemberList">;

/** Long enough to copy a 2 GB file on a slow disk. */
const maintenanceTimeoutMs = 120_000;

/** A gRPC client of one etcd server: keys, watches, members and maintenance. */
export class EtcdClient {
  readonly #services: Readonly<Record<ServiceName, Service>>;
  readonly #clock: { now(): number };
  readonly #timeoutMs: number;
  readonly #leaderSignal: () => AbortSignal | undefined;
  readonly #streams = new Set<Stream>();
  /** Metadata that makes a server without a leader fail the call at once instead of waiting for one. */
  readonly #withLeader = new Metadata();
  readonly #leaderless = new Metadata();
  #closed = false;

  constructor({ address, tls, clock, timeoutMs = defaultTimeoutMs, reign }: EtcdClientOptions) {
    const channelCredentials: ChannelCredentials = tls?.credentials.channel ?? credentials.createInsecure();
    const options = tls
      ? { ...channelOptions, "grpc.ssl_target_name_override": tls.serverName }
      : channelOptions;
    const protocol = loadProtocol();
    const connect = (name: ServiceName): Service =>
      new (protocol[name] as ServiceClientConstructor)(address, channelCredentials, options);
    this.#services = {
      KV: connect("KV"),
      Watch: connect("Watch"),
      Cluster: connect("Cluster"),
      Maintenance: connect("Maintenance"),
    };
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#leaderSignal = reign ?? (() => undefined);
    this.#withLeader.set("hasleader", "true");
  }

  range(request: Calls["Range"][0]): Promise<RangeAnswer> {
    return this.#call("Range", request);
  }

  /** Throws {@link AmbiguousOutcome} if the transaction may have been applied. */
  transact(request: WireTransaction): Promise<TransactionAnswer> {
    return this.#call("Txn", request, { writes: request.success.length > 0 });
  }

  /**
   * Compacts the history. Resolves once this server has freed the space in its file, which takes some seconds
   * for a long history.
   */
  async compact(revision: number): Promise<void> {
    await this.#call("Compact", { revision, physical: true }, { timeoutMs: maintenanceTimeoutMs });
  }

  /** Status of this server. Works without a leader, and on a learner. */
  status(): Promise<StatusAnswer> {
    return this.#call("Status", {}, { leaderless: true });
  }

  /** Lists the members as this server knows them or, if `linearizable`, as confirmed by a majority. */
  async members(linearizable: boolean): Promise<readonly WireMember[]> {
    return (await this.#call("MemberList", { linearizable }, { leaderless: !linearizable })).members;
  }

  /**
   * Changes the cluster's members. Throws {@link RequestDeclined} if etcd refuses. Throws AmbiguousOutcome if
   * the change may have been made; in that case list the members, and retry if the change is missing.
   */
  async changeMembers<N extends MemberChange>(name: N, request: Calls[N][0]): Promise<void> {
    await this.#call(name, request, { writes: true });
  }

  /** Transfers leadership. Only the leader can do so; other servers throw {@link RequestDeclined}. */
  async moveLeader(targetID: string): Promise<void> {
    await this.#call("MoveLeader", { targetID }, { writes: true });
  }

  /**
   * Hash of this server's keys and their history up to a revision. All servers return the same hash for the
   * same revision.
   */
  async hashOf(revision: number): Promise<{ readonly hash: number; readonly compacted: number }> {
    const { hash, compact_revision } = await this.#call(
      "HashKV",
      { revision },
      { leaderless: true, timeoutMs: maintenanceTimeoutMs },
    );
    return { hash, compacted: Number(compact_revision) };
  }

  /** Alarms that some member has raised: 1 no space, 2 corrupt. */
  async alarms(): Promise<readonly WireAlarm[]> {
    return (await this.#call("Alarm", { action: 0, alarm: 0 })).alarms;
  }

  /** Clears an alarm for the member that raised it. Until then etcd refuses writes. */
  async disarm({ memberID, alarm }: WireAlarm): Promise<void> {
    await this.#call("Alarm", { action: 2, alarm, memberID }, { writes: true });
  }

  /** Returns compacted space to the file system. The server answers no requests until it is done. */
  async defragment(): Promise<void> {
    await this.#call("Defragment", {}, { leaderless: true, timeoutMs: maintenanceTimeoutMs });
  }

  /**
   * Changes in `range` from `start` on; ends when the signal aborts. Throws {@link StoreUnavailable} when the
   * server is lost.
   */
  async *watch(range: WireRange, start: number, signal: AbortSignal): AsyncGenerator<WatchAnswer> {
    yield* this.#stream(signal, () => {
      const stream = (this.#services.Watch["Watch"] as OpenWatch).call(
        this.#services.Watch,
        this.#withLeader,
      );
      stream.write({ create_request: { ...range, start_revision: start, fragment: true } });
      return stream;
    }) as AsyncIterable<WatchAnswer>;
    if (!signal.aborted) throw new StoreUnavailable("etcd ended the watch");
  }

  /**
   * Streams a snapshot of the server's whole database file. The last 32 bytes of the stream are the file's
   * SHA-256.
   */
  async *snapshot(signal: AbortSignal): AsyncGenerator<Buffer> {
    const service = this.#services.Maintenance;
    const parts = this.#stream(signal, () =>
      (service["Snapshot"] as OpenSnapshot).call(service, {}, this.#leaderless),
    );
    for await (const { blob } of parts as AsyncIterable<{ readonly blob: Buffer }>) yield blob;
    signal.throwIfAborted();
  }

  close(): void {
    this.#closed = true;
    for (const stream of this.#streams) stream.cancel();
    for (const service of Object.values(this.#services)) service.close();
  }

  async *#stream(signal: AbortSignal, begin: () => Stream): AsyncGenerator<unknown> {
    if (signal.aborted) return;
    if (this.#closed) throw new StoreUnavailable("the store is closed");
    const stream = begin();
    const stop = (): void => stream.cancel();
    this.#streams.add(stream);
    signal.addEventListener("abort", stop, { once: true });
    try {
      yield* stream as AsyncIterable<unknown>;
    } catch (error) {
      if (!signal.aborted) throw toStoreError(error as ServiceError, false);
    } finally {
      signal.removeEventListener("abort", stop);
      this.#streams.delete(stream);
      stream.on("error", () => undefined); // the stream emits one more error when it is cancelled
      stream.cancel();
    }
  }

  #call<N extends keyof Calls>(name: N, request: Calls[N][0], traits: CallTraits = {}): Promise<Calls[N][1]> {
    if (this.#closed) return Promise.reject(new StoreUnavailable("the store is closed"));
    const { writes = false, leaderless = false, timeoutMs = this.#timeoutMs } = traits;
    const deadline = this.#clock.now() + timeoutMs;
    const service = this.#services[serviceOf[name]];
    const metadata = leaderless ? this.#leaderless : this.#withLeader;
    const leaderSignal = leaderless ? undefined : this.#leaderSignal();
    return new Promise((resolve, reject) => {
      const cancelCall = (): void => call.cancel();
      const call = (service[name] as Unary).call(
        service,
        request,
        metadata,
        { deadline },
        (error, answer) => {
          leaderSignal?.removeEventListener("abort", cancelCall);
          if (error) reject(toStoreError(error, writes));
          else resolve(answer);
        },
      );
      leaderSignal?.addEventListener("abort", cancelCall, { once: true });
    });
  }
}

let definition: GrpcObject | undefined;

function loadProtocol(): GrpcObject {
  const file = fileURLToPath(new URL("./etcd.proto", import.meta.url));
  definition ??= loadPackageDefinition(loadSync(file, { keepCase: true, longs: String, defaults: true }))[
    "etcdserverpb"
  ] as GrpcObject;
  return definition;
}
