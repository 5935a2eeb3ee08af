// Tests with `openssl s_client` that each client gets a certificate with a key that it can use.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Duplex } from "node:stream";
import { test } from "node:test";
import { connect } from "node:tls";
import { promisify } from "node:util";
import { parseClientHello } from "#runtime/network/client-hello.ts";
import { MemoryService, startIppServer } from "#test/daemon/ipp/ipp-client.ts";
import { needs } from "#test/setup/tools.ts";
import { host, SiteBoxes } from "./site-boxes.ts";

const named = `-servername ${host}`;
const rsaOnly = "-tls1_2 -cipher ECDHE-RSA-AES128-GCM-SHA256";

test("RSA is served beside ECDSA, with and without SNI, and is made only when a client needs it", {
  skip: needs("openssl"),
}, async (t) => {
  await using boxes = new SiteBoxes();
  const box = await boxes.start("a");
  const port = await startIppServer(new MemoryService(), { tls: box.tls ?? assert.fail() }, t);
  const assertShown = async (options: string, expected: string): Promise<void> => {
    const client = promisify(execFile)(
      "openssl",
      `s_client -connect 127.0.0.1:${port} ${options}`.split(" "),
    );
    client.child.stdin?.end();
    const { issuer, publicKey } = new X509Certificate((await client).stdout);
    assert.equal(
      `${issuer.includes("School") ? "uploaded" : "own"} ${publicKey.asymmetricKeyType}`,
      expected,
      options,
    );
  };
  for (const options of [named, "-tls1_2"]) await assertShown(options, "own ec");
  assert.ok(!existsSync(join(boxes.root, "a/secrets/tls/own-rsa.pem")));
  for (const options of [
    rsaOnly,
    `${rsaOnly} ${named}`,
    "-tls1_2 -cipher AES128-SHA",
    "-sigalgs rsa_pss_rsae_sha256",
  ])
    await assertShown(options, "own rsa");

  const [ec, rsa] = [await boxes.buy(90), await boxes.buy(90, host, "rsa")];
  await box.upload(ec, "");
  await assertShown(`-tls1_2 ${named}`, "uploaded ec");
  await assertShown(`${rsaOnly} ${named}`, "own rsa");
  await box.upload(rsa, "");
  await assertShown(named, "uploaded rsa");
  await assertShown(`-tls1_2 -cipher aECDSA ${named}`, "own ec");
  await assertShown(rsaOnly, "own rsa");
  await assertShown(`${rsaOnly} -sigalgs RSA+SHA256`, "uploaded rsa");
  await box.upload([...rsa, ...ec], "");
  await assertShown(named, "uploaded ec");
  await assertShown(`${rsaOnly} ${named}`, "uploaded rsa");
});

test("a client's first message is read across records, and no damaged one throws", async () => {
  const { promise, resolve } = Promise.withResolvers<Buffer>();
  const client = connect({ socket: new Duplex({ read: () => undefined, write: resolve }), servername: host });
  const bytes = await promise;
  client.destroy();
  const toRecord = (part: Buffer) => Buffer.from([0x16, 3, 1, part.length >> 8, part.length & 255, ...part]);
  const split = Buffer.concat([bytes.subarray(5, 7), bytes.subarray(7)].map(toRecord));
  assert.deepEqual(parseClientHello(split, true), {
    name: host,
    keyTypes: ["ec", "rsa"],
    verifiesEcdsa: true,
  });
  for (let at = 0; at < split.length; at++) {
    assert.equal(parseClientHello(split.subarray(0, at), true), "incomplete");
    assert.doesNotThrow(() => parseClientHello(Buffer.from(split).fill(255, at, at + 1), true));
  }
});
