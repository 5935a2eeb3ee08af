// Tests the answers to a printer's demand for a password.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpLogin } from "#ipp-protocol/http-login.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { systemClock } from "#runtime/clock.ts";
import { printerLogin } from "#test/fakes/misbehaving-printer/habits.ts";
import { markedDocument } from "#test/fakes/misbehaving-printer/marks.ts";
import { startMisbehavingPrinter } from "#test/fakes/misbehaving-printer/printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "../printing/printers/drivers/driver-fixture.ts";

test("no password is sent before the printer asks, or in answer to a scheme that the box lacks", () => {
  const login = new HttpLogin(printerLogin);
  assert.equal(login.authorize("/ipp/print"), undefined);
  assert.deepEqual([login.noteChallenge("Negotiate"), login.authorize("/ipp/print")], [false, undefined]);
});

test("a password that was asked for over TLS is not sent in clear", () => {
  const login = new HttpLogin(printerLogin);
  login.noteChallenge('Basic realm="printer"', true);
  assert.deepEqual(
    [login.authorize("/", false), login.authorize("/", true)?.split(" ")[0]],
    [undefined, "Basic"],
  );
});

test("of the schemes that a printer offers, Digest is chosen, which does not show the password", () => {
  const login = new HttpLogin(printerLogin);
  login.noteChallenge('Basic realm="a, Digest", Digest realm="b", nonce="n", algorithm=SHA-256, qop="auth"');
  assert.match(login.authorize("/") ?? "", /^Digest .*realm="b".*response="[0-9a-f]{64}".*nc=00000001/);
  assert.match(login.authorize("/") ?? "", /nc=00000002/);
});

for (const habit of ["wants-password", "wants-digest-password"] as const)
  test(`a printer that ${habit} prints with it, and otherwise says whether it is missing or wrong`, async (t) => {
    const pace = { firstPrintMs: 0, sideMs: 0, duplexSideMs: 0 };
    const printer = await startMisbehavingPrinter({ habits: [habit], pace });
    t.after(() => printer.close());
    async function* document(): AsyncIterable<Uint8Array> {
      yield markedDocument(1, 1);
    }
    const print = (password?: string) =>
      createIppPrinter(printer.uri, {
        clock: systemClock,
        trust: { accept: async () => true },
        ...(password === undefined ? {} : { login: { ...printerLogin, password } }),
      }).print({ ...buildPrintOrder(1), document }, createRecordingWatcher());
    await assert.rejects(print(), { trouble: "printer-wants-password" });
    await assert.rejects(print("guess"), { trouble: "printer-wrong-password" });
    assert.deepEqual([(await print(printerLogin.password)).final, printer.paper.length], ["completed", 1]);
  });
