// The library systems keep the habits on which a client can fail.
import assert from "node:assert/strict";
import { connect } from "node:net";
import { test } from "node:test";
import { connect as connectTls } from "node:tls";
import { type LibrarySystem, startLibrarySystem } from "./index.ts";
import { encrypt } from "./lines.ts";

const login = "9300CNquoin|COsip-secret|";
const ask = (number: number, pin: string) =>
  `6300120261122    090000          AO|AA2100000000000${number}|AD${pin}|`;

/** Sends the lines, and returns all that the server wrote until the connection ended. */
async function exchange({ port, tls }: LibrarySystem, lines: readonly string[], showsCertificate = true) {
  const host = "127.0.0.1";
  const socket = tls
    ? connectTls({ host, port, ca: tls.authority, ...(showsCertificate ? tls.client : {}) })
    : connect({ host, port });
  socket.setEncoding("latin1").end(`${lines.join("\r")}\r`, "latin1");
  return (await socket.toArray()).join("");
}

for (const name of ["koha", "evergreen", "folio", "alma", "polaris", "sierra", "symphony"] as const) {
  test(`${name} tells a right PIN from a wrong one, and knows the patron both times`, async () => {
    await using system = await startLibrarySystem(name, { checksPins: true });
    const lines = [login, ask(1, "4711"), ask(1, "0000")];
    const answers = await exchange(system, lines);
    assert.match(answers, /^941\r\n?64[^\r]*\|BLY\|CQY\|[^\r]*\r\n?64[^\r]*\|BLY\|CQN\|/);
    assert.ok(answers.includes(`|AE${system.patrons.ordinary.name}|`));
    assert.deepEqual(system.received, lines);
  });
}

test("FOLIO as delivered answers a checksum with text, and checks no PIN", async () => {
  await using system = await startLibrarySystem("folio");
  assert.match(await exchange(system, [encrypt(login, "0")]), /^Problems handling the request: /);
  assert.match(await exchange(system, [login, ask(1, "0000")]), /\|BLY\|BHUSD\|/);
});

test("Koha as delivered takes a PIN in UTF-8, and answers in Latin-1", async () => {
  await using system = await startLibrarySystem("koha");
  assert.match(await exchange(system, [login, ask(2, "cl\xc3\xa94712")]), /\|AEZoé Müller\|BLY\|CQY\|/);
});

test("Evergreen asks again for a line that is not UTF-8", async () => {
  await using system = await startLibrarySystem("evergreen");
  assert.equal(await exchange(system, [login, encrypt(ask(2, "clé4712"), "1")]), "941\r96AZFEF6\r");
});

test("Alma reads nothing from a client without a certificate", async () => {
  await using system = await startLibrarySystem("alma");
  assert.equal(await exchange(system, [login], false).catch(() => ""), "");
  assert.deepEqual(system.received, []);
});
