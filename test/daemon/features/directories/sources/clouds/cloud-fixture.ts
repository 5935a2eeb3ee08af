// A box's state with a source in each simulated cloud, and one way to change the people of either.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import type { TestContext } from "node:test";
import { ProxyAgent, request as send } from "undici";
import { defined } from "#domain/defined.ts";
import type { BoxId, SourceName } from "#domain/ids.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { type CloudPreset, cloudOptions } from "#features/directories/sources/clouds/cloud-settings.ts";
import type { DoubtAnswer } from "#features/directories/sources/source-doubts.ts";
import { SourceRuns } from "#features/directories/sources/sync-runner.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { HttpClient } from "#runtime/outgoing/http-client.ts";
import { openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { type Clouds, startClouds } from "#test/fakes/clouds/clouds.ts";

export const by = { kind: "operator", name: "cli" } as const;
export const source = "school" as SourceName;
const index = (number: string): string => `1.${number}`;

type Page = Record<string, unknown>;

/** What an administrator does in either cloud. Google's administrator is a user, so Microsoft gets one too. */
export function describeTenant({ microsoft, google }: Clouds, preset: CloudPreset) {
  if (preset === "entra") {
    const { directory, graph, identity, tenant } = microsoft;
    const { clientId, secret } = identity.register();
    directory.addUser("admin");
    const toDn = (unit: string): string =>
      [
        "CN=x",
        ...unit
          .split("/")
          .filter(Boolean)
          .reverse()
          .map((name) => `OU=${name}`),
        "DC=school",
      ].join(",");
    return {
      options: { preset, tenant: tenant.id, clientId },
      secret,
      directory,
      service: graph,
      identity,
      add: (name: string, unit = "/") => directory.addUser(name, { onPremisesDistinguishedName: toDn(unit) }),
      disable: (id: string) => directory.change(id, { accountEnabled: false }),
      rename: (id: string, address: string) =>
        directory.change(id, {
          userPrincipalName: address,
          mail: address,
          proxyAddresses: [`SMTP:${address}`],
        }),
      setAliases: (id: string, aliases: readonly string[]) =>
        directory.change(id, {
          proxyAddresses: ["X500:/o=School/cn=x", ...aliases.map((alias) => `smtp:${alias}`)],
        }),
      expirePages: () => graph.expireLinks("gone"),
    };
  }
  const { directory, admin, identity } = google;
  directory.addUser("admin", { isAdmin: true });
  return {
    options: { preset, administrator: "admin@school.example" },
    secret: identity.register().keyFile,
    directory,
    service: admin,
    identity,
    add: (name: string, orgUnitPath = "/") => directory.addUser(name, { orgUnitPath }),
    disable: (id: string) => directory.changeUser(id, { suspended: true }),
    rename: (id: string, primaryEmail: string) => directory.changeUser(id, { primaryEmail }),
    setAliases: (id: string, aliases: readonly string[]) => directory.changeUser(id, { aliases }),
    expirePages: () => admin.expirePageTokens(),
  };
}

/** Lets a test change well-formed answers on their way to the box. */
interface Gateway {
  rewrite?: ((page: Page, address: string) => Page) | undefined;
  /** Says whether the connection for this request is refused. */
  refuses?: (address: string) => boolean;
  /** Gives the status of an error that replaces the answer to this request. */
  statusOf?: (address: string) => number | undefined;
  readonly asked: string[];
}

/** Keeps its connections open, unlike the box's client, whose handshakes would take most of these tests' time. */
function throughGateway(dispatcher: ProxyAgent, gateway: Gateway): HttpClient {
  const open: HttpClient["open"] = async (address, { method, headers = {}, body = null }) => {
    gateway.asked.push(address);
    if (gateway.refuses?.(address)) throw Object.assign(new Error("refused"), { code: "ECONNREFUSED" });
    const status = gateway.statusOf?.(address);
    if (status)
      return {
        status,
        headers: {},
        body: Readable.from([Buffer.from('{"error":{}}')]),
        close: () => undefined,
      };
    const answer = await send(address, { dispatcher, method, headers, body });
    const { rewrite } = gateway;
    const rewritten =
      rewrite && method === "GET" && JSON.stringify(rewrite((await answer.body.json()) as Page, address));
    return {
      status: answer.statusCode,
      headers: answer.headers as Record<string, string>,
      body: rewritten ? Readable.from([Buffer.from(rewritten)]) : answer.body,
      close: () => undefined,
    };
  };
  return { open, send: () => assert.fail("a cloud's answers are read as streams") };
}

export async function setUp(t: TestContext, preset: CloudPreset) {
  const data = await mkdtemp(join(tmpdir(), "quoin-clouds-"));
  const { accounting, close } = await openBooksFixture(data);
  const clouds = await startClouds();
  const dispatcher = new ProxyAgent({ uri: `http://${clouds.proxy}`, requestTls: { ca: clouds.tls.cert } });
  t.after(async () => {
    await dispatcher.destroy();
    await Promise.all([close(), clouds[Symbol.asyncDispose]()]);
    await rm(data, { recursive: true, force: true });
  });
  const tenant = describeTenant(clouds, preset);
  /** The pauses that the box made for a busy service. They take no time here. */
  const pauses: number[] = [];
  const clock: Clock = {
    ...systemClock,
    sleep: async (ms) => void pauses.push(ms),
  };
  const gateway: Gateway = { asked: [] };
  const runs = new SourceRuns({
    ...{ currency: "EUR", zone: "UTC", folder: data, box: "box" as BoxId, mayRead: true },
    ...{ accounting, clock, log: createLog({ level: "error" }), language: () => "en" as const },
    ...{ pins: { add: () => undefined }, findBooking: () => undefined },
    secrets: {
      cardIndex: index,
      codeIndex: index,
      encrypt: index,
      mac: (text) => text,
      decrypt: (text) => text,
    },
    http: throughGateway(dispatcher, gateway),
  });
  const optionsWith = (changed: object = {}) => cloudOptions.parse({ ...tenant.options, ...changed });
  const configure = async (changed: object = {}, secret = tenant.secret) => {
    const settings = { name: source, kind: "cloud", options: optionsWith(changed), secret } as const;
    const saved = await accounting.execute({ name: "set-source", by, source: settings });
    assert.ok(!isRefusal(saved), JSON.stringify(saved));
    return saved;
  };
  await configure();
  const read = async (full = true, leavers?: number, answer?: DoubtAnswer): Promise<SourceRun> => {
    const begun = await runs.run(source, { by, full, ...defined({ leavers, answer }) });
    assert.ok(!isRefusal(begun), JSON.stringify(begun));
    for (; ; await systemClock.sleep(5)) {
      const run = accounting.query({ name: "run", source });
      if (run?.endedAt !== undefined) return run;
    }
  };
  const named = (typed: string) => accounting.query({ name: "user-by-name", typed });
  const logins = (): string[] =>
    accounting
      .query({ name: "users-after", limit: 1000 })
      .flatMap(({ login, closed, sources }) => (closed || !sources ? [] : login))
      .sort();
  return { accounting, clouds, tenant, runs, gateway, pauses, optionsWith, configure, read, named, logins };
}
