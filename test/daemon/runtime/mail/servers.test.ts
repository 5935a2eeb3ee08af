// Tests that a box can stop while it waits for a mail server.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { hourMs } from "#domain/time-units.ts";
import { MailServers } from "#runtime/mail/servers.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings, noTokens } from "#test/fakes/mail/mail-settings.ts";

test("a box that stops hangs up on the silent server that it was checking again", async (t) => {
  let connections = 0;
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy()).resume();
    if (++connections === 1) socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const clock = new ManualClock();
  const config = { mail: mailSettings((server.address() as AddressInfo).port) };
  const servers = new MailServers({ config, tokens: noTokens, clock });
  assert.ok(
    await servers.deliver({ to: "it@school.example", subject: "Toner", text: "", language: "en" }, "1"),
  );

  clock.advance(hourMs);
  const connected = once(server, "connection");
  const checking = servers.recheck();
  await connected;
  await servers.close();
  await checking;
  clock.advance(hourMs);
  await servers.recheck();
  assert.equal(connections, 2);
});
