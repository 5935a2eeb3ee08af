// Tests with the real etcd that a voter's certificates and its authority are replaced while it runs.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { expiryOf, type KeyAndCertificate, makeCa, renewCa, startVoter } from "#cluster/index.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { identityOf, tools } from "#test/fakes/nodes.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import { needs } from "#test/setup/tools.ts";
import { until } from "../until.ts";

const log = createLog({ level: "error", sink: { write: () => undefined } });

test("a voting cluster member whose certificate and CA have expired can write again once both are renewed", {
  skip: needs("etcd"),
  timeout: 120_000,
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-etcd-renewal-"));
  const tls = {
    ca: join(directory, "ca.pem"),
    certificate: join(directory, "own.pem"),
    key: join(directory, "own.pem"),
  };
  const install = async (ca: KeyAndCertificate): Promise<void> => {
    const { key, certificate } = await identityOf(ca, "hall", true);
    writeFileSync(tls.ca, ca.certificate);
    writeFileSync(tls.key, `${key}${certificate}\n`);
  };
  const ca = await makeCa("School", { ...tools, lifetimes: { certificateMs: 2_000, authorityMs: 2_000 } });
  await install(ca);
  const peer = `https://127.0.0.1:${await freePort()}`;
  const client = `https://127.0.0.1:${await freePort()}`;
  const members = { hall: peer };
  const member = { name: "hall", directory, client, members, joins: false, token: "t", tls };
  const kill = (pid: number): void => void process.kill(pid, "SIGKILL");
  const options = { binary: etcdBinary() ?? "", kill, clock, log };
  const voter = await startVoter({
    ...options,
    member: { ...member, peer: { listen: peer, advertised: peer } },
  });
  t.after(async () => {
    await voter.close();
    await rm(directory, { recursive: true, force: true });
  });
  const write = (): Promise<boolean> =>
    voter.store.commit({ compares: [], writes: [{ key: "/q/a", value: "1" }] }).then(
      () => true,
      () => false,
    );
  await until("the certificates expire", () => clock.now() > expiryOf(readFileSync(tls.ca, "utf8")) + 1_000);
  // A restart ends the connections that were made while the certificates were valid.
  voter.process.restart();
  await untilEqual("etcd starts again", () => voter.process.state().starts, 2);
  assert.equal(await write(), false);

  await install(await renewCa(ca, tools));
  voter.reloadCertificates();
  await until("the voter writes", write);
  assert.equal(voter.process.state().starts, 3, "etcd reads the authority only when it starts");
});
