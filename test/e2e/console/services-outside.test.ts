// Runs each service's built-in check against a server that works, one that refuses, and one that is down.
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, readdir } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { startStripe, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import type { ServiceName } from "#features/diagnosis/routes/services.ts";
import { baseOf, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { startDovecot } from "#test/fakes/mail/dovecot.ts";
import { startCasServer } from "#test/fakes/sign-in/cas-server.ts";
import { startOidcProvider } from "#test/fakes/sign-in/oidc-provider.ts";
import { startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { startFileServer } from "#test/fakes/smbd.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { findPair } from "../support/box-pair.ts";
import { hallConfig, newDirectory, removeDirectory, type TestBox } from "../support/box-process.ts";
import { startBoxes, until } from "../support/boxes.ts";
import { ApiBrowser } from "../support/browser/api-browser.ts";
import { addAdministrator } from "../support/browser/console.ts";
import { shareHall, startHall } from "../support/hall.ts";

const shared = shareHall();
const set = (box: TestBox, values: Record<string, string>) =>
  box.client.call("PATCH /api/v1/settings", { body: { values } });

/** Runs a service's test, and returns its result as "passed: sentence" or "failed: sentence". */
async function run(box: TestBox, name: ServiceName): Promise<string> {
  const { state, test: result } = await box.client.call("POST /api/v1/services/{name}/test", {
    params: { name },
  });
  if (!result?.passed) assert.equal(state, "needs");
  return `${result?.passed ? "passed" : "failed"}: ${result?.sentence}`;
}

test("the connection test for an LDAP directory signs in to the server and reads from it", {
  skip: needs("slapd", "openssl"),
}, async () => {
  const { box } = await shared();
  const save = async (address: string, password: string) => {
    const directory = {
      preset: "openldap",
      address,
      account: readerOf("lycee"),
      base: baseOf("lycee"),
    } as const;
    await box.client.call("PUT /api/v1/sources/{source}", {
      params: { source: "lycee" },
      body: { title: "Lycée", directory: { ...directory, authority: certificate }, password },
    });
  };
  let certificate = "";
  {
    await using server = await startSlapd({ lycee: { people: [{ uid: "zoe", name: "Zoé Lang" }] } });
    certificate = server.certificate;
    await save(server.secure, "not-the-password");
    assert.match(await run(box, "directory"), /^failed: Lycée.*password/);
    await save(server.secure, readerPassword);
    assert.match(await run(box, "directory"), /^passed/);
  }
  assert.match(await run(box, "directory"), /^failed: Lycée/);
});

test("the sign-in check contacts every enabled provider and names the one that is down", async () => {
  const { box } = await shared();
  await set(box, { names: "[localhost]" });
  const [cas, oidc, saml] = await Promise.all([
    startCasServer({}),
    startOidcProvider({}),
    startSamlProvider({}),
  ]);
  const providers = [
    [cas, { kind: "cas", address: cas.address }],
    [oidc, { kind: "oidc", address: oidc.issuer, client: oidc.client, secret: oidc.secret }],
    [saml, { kind: "saml", metadata: saml.metadata }],
  ] as const;
  const save = ([, body]: (typeof providers)[number], offered: boolean) =>
    box.client.call("PUT /api/v1/sign-in-services/{service}", {
      params: { service: body.kind },
      body: { ...body, title: `The ${body.kind}`, offered },
    });
  const results: string[] = [];
  try {
    for (const provider of providers) await save(provider, true);
    results.push(await run(box, "sign-in"));
    await save([oidc, { ...providers[1][1], secret: "not-the-secret" }], true);
    assert.match(await run(box, "sign-in"), /^failed: The oidc.*secret/);
    await save(providers[1], true);
    for (const [server, { kind }] of providers) {
      await server.close();
      results.push(await run(box, "sign-in"));
      await box.client.call("DELETE /api/v1/sign-in-services/{service}", { params: { service: kind } });
    }
  } finally {
    await Promise.allSettled(providers.map(([server]) => server.close()));
  }
  assert.match(results.join("\n"), /^passed.*\nfailed: The cas.*\nfailed: The oidc.*\nfailed: The saml.*$/);
});

test("the payment provider's connection test creates a checkout with the configured API key", async () => {
  const { box } = await shared();
  // Without a name the box expects no notifications, so the provider need not list an address for them.
  await set(box, { names: "[]" });
  {
    await using stripe = await startStripe();
    const save = (key: string) =>
      box.client.call("PUT /api/v1/payment-contracts/{contract}", {
        params: { contract: "cards" },
        body: {
          provider: "stripe",
          title: "Cards",
          offered: true,
          fields: { key, endpoint: stripeWebhookSecret, address: stripe.address },
        },
      });
    await save(`${stripeKey}x`);
    assert.match(await run(box, "payment"), /^failed: Cards refused/);
    await save(stripeKey);
    assert.match(await run(box, "payment"), /^passed/);
  }
  assert.match(await run(box, "payment"), /^failed: Cards: The connection is refused by /);
});

test("the network check verifies that the box's host name resolves to it", async () => {
  const { box } = await shared();
  await set(box, { names: "[localhost]" });
  // A loopback address counts as the box's own only where a cluster knows the box by it.
  const verdict = findPair(box.data) ? /^passed/ : /^failed: localhost leads to .*not one of your boxes/;
  assert.match(await run(box, "network"), verdict);
  if (!isSweep) return;
  await using boxes = await startBoxes(1, ["names: [localhost]\n"]);
  await boxes.at(0).quoin("cluster", "init");
  assert.match(await run(boxes.at(0), "network"), /^passed/);
});

test("the mailbox check signs in without consuming any mail", {
  skip: needs("dovecot", "root"),
}, async () => {
  const { box } = await shared();
  {
    await using mailbox = await startDovecot();
    await set(box, {
      "mailToPrint.address": "documents@school.example",
      "mailToPrint.server": "127.0.0.1",
      "mailToPrint.port": String(mailbox.port),
      "mailToPrint.encryption": "none",
      "mailToPrint.user": mailbox.user,
      "mailToPrint.password": "not-the-password",
    });
    assert.match(await run(box, "mail-to-print"), /^failed.*password/);
    await set(box, { "mailToPrint.password": mailbox.password });
    assert.match(await run(box, "mail-to-print"), /^passed/);
  }
  assert.match(await run(box, "mail-to-print"), /^failed/);
});

test("the scan and backup checks write to and read from the file server", {
  skip: needs("smbd", "smbclient", "root"),
}, async () => {
  const { box } = await shared();
  await using server = await startFileServer({ password: "secret" });
  for (const folder of ["odile", "quoin"]) await mkdir(join(server.folder, folder));
  const account = { user: server.user, password: "secret" };
  await box.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
    params: { scanner: "copier" },
    body: { address: "127.0.0.1", password: "scan-secret" },
  });
  await box.client.call("PUT /api/v1/scanning", {
    body: { to: "folder", folder: { path: `${server.share}/{login}`, ...account } },
  });
  await box.client.call("PUT /api/v1/nightly-backup", {
    body: { folder: `${server.share}/quoin`, ...account },
  });
  await until(async () => (await box.client.call("GET /api/v1/nightly-backup", {})).last, "the first backup");
  // The scans' test writes into the folder of the person who asks for it.
  await addAdministrator(box);
  const odile = new ApiBrowser(box);
  await odile.signIn("odile");
  const runBoth = async (): Promise<string> => {
    const scans = (await odile.send("POST", "services/scans/test")).json;
    return `${scans.test.passed} ${scans.test.sentence}\n${await run(box, "backup")}`;
  };
  assert.match(await runBoth(), /^true.*\npassed/);
  assert.equal((await readdir(join(server.folder, "odile"))).length, 1);
  server.setPassword("another");
  assert.match(await runBoth(), /^false.*mot de passe.*\nfailed.*password/);
  await server.stop();
  assert.match(await runBoth(), /^false.*connexion est refusée.*\nfailed.*connection is refused/);
});

test("the update check reads the available version, and fails for an error page or another processor", async (t) => {
  const offer = (architecture: string) => ({
    status: 200,
    text: `quoin update 1\n${JSON.stringify({ version: "9.1.0", architecture })}\nsignature\n`,
  });
  let answer = offer("riscv64");
  const server = createServer((_, response) => response.writeHead(answer.status).end(answer.text));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const directory = await newDirectory();
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/quoin.update`;
  const config = `${hallConfig}updates: { directory: ${directory}, server: "${address}" }\n`;
  const { box } = await startHall(t, { box: { config } });
  t.after(() => removeDirectory(directory));
  assert.match(await run(box, "updates"), /^failed.*another type of computer.*\{arch\}/);
  answer = offer(process.arch);
  assert.match(await run(box, "updates"), /^passed.*9\.1\.0/);
  answer = { ...answer, status: 403 };
  assert.match(await run(box, "updates"), /^failed/);
  answer = { status: 200, text: "<html>Please sign in</html>" };
  assert.match(await run(box, "updates"), /^failed/);
  server.close().closeAllConnections();
  assert.match(await run(box, "updates"), /^failed/);
});
