// Speaks etcd's protocol to one server: calls with a time limit and no silent second try, watches as streams that wait for their reader. It
// knows messages and failures; the meaning of keys and revisions belongs to `cluster/etcd-store.ts`.
import { fileURLToPath } from "node:url";
import {
  type ChannelCredentials,
  type ClientDuplexStream,
  type ClientReadableStream,
  type ClientUnaryCall,
  credentials,
  loadPackageDefinition,
  Metadata,
  type ServiceClientConstructor,
  type ServiceError,
} from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import {
  type Calls,
  failure,
  type RangeAnswer,
  type StatusAnswer,
  type TransactionAnswer,
  type WatchAnswer,
  type WireAlarm,
  type WireMember,
  type WireRange,
  type WireTransaction,
} from "./etcd-wire.ts";
import { StoreUnavailable } from "./store.ts";

export interface EtcdAddress {
  /** `host:port`, or `unix:PATH`. */
  readonly address: string;
  /** PEM. Absent: in clear, for a server on this machine that only we reach. */
  readonly tls?: {
    readonly ca: Buffer;
    readonly certificate: Buffer;
    readonly key: Buffer;
    /** Name that the server's certificate must have: every voter's is also for 127.0.0.1. */
    readonly serverName: string;
  };
}

export interface EtcdClientOptions extends EtcdAddress {
  readonly clock: { now(): number };
  /** ms after which a call is given up. */
  readonly timeoutMs?: number;
  /**
   * Signal of the current leader; aborted once it leads no more. Requests that it has by then may be lost, and its server would keep them
   * for seconds.
   */
  readonly reign?: () => AbortSignal;
}

/** Longer than an election; who waits for it at a reader is told sooner, by their own limit. */
const defaultTimeoutMs = 5_000;

const channel = {
  // Retries are decided where the conditions of a transaction are known.
  "grpc.enable_retries": 0,
  // A whole range or a watch that catches up is larger than the library's 4 MB.
  "grpc.max_receive_message_length": -1,
  "grpc.max_send_message_length": -1,
  // A server that was started again is found soon.
  "grpc.initial_reconnect_backoff_ms": 100,
  "grpc.max_reconnect_backoff_ms": 1_000,
  // A half-open connection is noticed; the server allows one question in five seconds.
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
type Reading = (request: object, metadata: Metadata) => ClientReadableStream<{ readonly blob: Buffer }>;
type Stream = ReturnType<OpenWatch> | ReturnType<Reading>;
type Service = Record<string, unknown> & { close(): void };

const services = ["KV", "Watch", "Cluster", "Maintenance"] as const;

const serviceOf: Readonly<Record<keyof Calls, (typeof services)[number]>> = {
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

/** Kind of a call: it may change something; it needs a leader; how long it may take. */
interface Manner {
  readonly writes?: boolean;
  readonly leaderless?: boolean;
  readonly timeoutMs?: number;
}

type MemberChange = Exclude<Extract<keyof Calls, `Member${string}`>, "MemberList">;

/** A file of two gigabytes on a slow disk, copied as it is read. */
const defragmentMs = 120_000;

/** A gRPC client of one etcd server: keys, watches, members and maintenance. */
export class EtcdClient {
  readonly #services: Readonly<Record<(typeof services)[number], Service>>;
  readonly #clock: { now(): number };
  readonly #timeoutMs: number;
  readonly #reign: () => AbortSignal | undefined;
  readonly #streams = new Set<Stream>();
  /** A server that was left alone by its cluster says so at once, instead of letting us wait for it. */
  readonly #withLeader = new Metadata();
  readonly #leaderless = new Metadata();
  #closed = false;

  constructor({ address, tls, clock, timeoutMs = defaultTimeoutMs, reign }: EtcdClientOptions) {
    const secured: ChannelCredentials = tls
      ? credentials.createSsl(tls.ca, tls.key, tls.certificate)
      : credentials.createInsecure();
    const options = tls ? { ...channel, "grpc.ssl_target_name_override": tls.serverName } : channel;
    const made = wire();
    const connect = (name: string): Service =>
      new (made[name] as ServiceClientConstructor)(address, secured, options) as never;
    this.#services = Object.fromEntries(services.map((name) => [name, connect(name)])) as never;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#reign = reign ?? (() => undefined);
    this.#withLeader.set("hasleader", "true");
  }

  range(request: Calls["Range"][0]): Promise<RangeAnswer> {
    return this.#call("Range", request);
  }

  /** Throws {@link Ambiguous} when it may have been applied. */
  transact(request: WireTransaction): Promise<TransactionAnswer> {
    return this.#call("Txn", request, { writes: request.success.length > 0 });
  }

  /** Resolves once this server's file has room again for what was forgotten; of a long history that takes some seconds. */
  async compact(revision: number): Promise<void> {
    await this.#call("Compact", { revision, physical: true }, { timeoutMs: defragmentMs });
  }

  /** Status of this server, whether or not it has a leader, and while it only learns. */
  status(): Promise<StatusAnswer> {
    return this.#call("Status", {}, { leaderless: true });
  }

  /** Members as this server knows them; or, which needs a majority, as they surely are. */
  async members(surely: boolean): Promise<readonly WireMember[]> {
    return (await this.#call("MemberList", { linearizable: surely }, { leaderless: !surely })).members;
  }

  /** Throws {@link Declined}, or Ambiguous when it may have been done: look, and ask again. */
  async changeMembers<N extends MemberChange>(name: N, request: Calls[N][0]): Promise<void> {
    await this.#call(name, request, { writes: true });
  }

  /** Only the server that leads moves the lead; the others throw {@link Declined}. */
  async moveLeader(targetID: string): Promise<void> {
    await this.#call("MoveLeader", { targetID }, { writes: true });
  }

  /** Hash of all keys and their history up to a revision, as this server has them: equal on all of them when asked at the same. */
  async hashOf(revision: number): Promise<{ readonly hash: number; readonly compacted: number }> {
    const { hash, compact_revision } = await this.#call(
      "HashKV",
      { revision },
      { leaderless: true, timeoutMs: defragmentMs },
    );
    return { hash, compacted: Number(compact_revision) };
  }

  /** Alarms that some member has raised: 1 no space, 2 corrupt. */
  async alarms(): Promise<readonly WireAlarm[]> {
    return (await this.#call("Alarm", { action: 0, alarm: 0 })).alarms;
  }

  /** An alarm stays, and with it the refusal of writes, until it is taken back of the member that raised it. */
  async disarm({ memberID, alarm }: WireAlarm): Promise<void> {
    await this.#call("Alarm", { action: 2, alarm, memberID }, { writes: true });
  }

  /** Gives what was compacted back to the disk; this server answers nothing until it is done. */
  async defragment(): Promise<void> {
    await this.#call("Defragment", {}, { leaderless: true, timeoutMs: defragmentMs });
  }

  /** Changes in `range` from `start` on; ends when the signal aborts. Throws {@link StoreUnavailable} when the server is lost. */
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

  /** The server's whole file, as it is now, and a SHA-256 of it in its last 32 bytes. */
  async *snapshot(signal: AbortSignal): AsyncGenerator<Buffer> {
    const service = this.#services.Maintenance;
    const parts = this.#stream(signal, () =>
      (service["Snapshot"] as Reading).call(service, {}, this.#leaderless),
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
      if (!signal.aborted) throw failure(error as ServiceError, false);
    } finally {
      signal.removeEventListener("abort", stop);
      this.#streams.delete(stream);
      stream.on("error", () => undefined); // it is told once more that it was cancelled
      stream.cancel();
    }
  }

  #call<N extends keyof Calls>(name: N, request: Calls[N][0], manner: Manner = {}): Promise<Calls[N][1]> {
    if (this.#closed) return Promise.reject(new StoreUnavailable("the store is closed"));
    const { writes = false, leaderless = false, timeoutMs = this.#timeoutMs } = manner;
    const deadline = this.#clock.now() + timeoutMs;
    const service = this.#services[serviceOf[name]];
    const metadata = leaderless ? this.#leaderless : this.#withLeader;
    const reign = leaderless ? undefined : this.#reign();
    return new Promise((resolve, reject) => {
      const giveUp = (): void => call.cancel();
      const call = (service[name] as Unary).call(
        service,
        request,
        metadata,
        { deadline },
        (error, answer) => {
          reign?.removeEventListener("abort", giveUp);
          if (error) reject(failure(error, writes));
          else resolve(answer);
        },
      );
      reign?.addEventListener("abort", giveUp, { once: true });
    });
  }
}

let definition: Record<string, unknown> | undefined;

function wire(): Record<string, unknown> {
  const file = fileURLToPath(new URL("./etcd.proto", import.meta.url));
  definition ??= loadPackageDefinition(loadSync(file, { keepCase: true, longs: String, defaults: true }))[
    "etcdserverpb"
  ] as never;
  return definition as Record<string, unknown>;
}
