// Tests whose address counts for a request, with and without a reverse proxy in front of the box.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unknownAddress } from "#domain/access/network-address.ts";
import { clientAddressOf, clientUsesTls } from "#runtime/network/client-address.ts";

const proxies = ["10.0.0.2", "10.9.0.0/28", "fd00::2"];
const addressBehind = (remoteAddress: string, forwardedFor?: string): string =>
  clientAddressOf({ socket: { remoteAddress }, headers: { "x-forwarded-for": forwardedFor } }, proxies);

test("forwarding headers are ignored unless they come from a configured proxy", () => {
  assert.equal(addressBehind("::ffff:10.0.0.3", "10.0.0.7"), "10.0.0.3");
  const request = { socket: { remoteAddress: "10.0.0.3" }, headers: { "x-forwarded-proto": "https" } };
  assert.equal(clientUsesTls(request, proxies), false);
  assert.equal(clientAddressOf({ socket: {}, headers: { "x-forwarded-for": "10.0.0.7" } }, proxies), "");
});

test("behind trusted proxies the client is the last forwarded address that is not a proxy", () => {
  for (const [header, client] of [
    ["203.0.113.5", "203.0.113.5"],
    ["10.0.0.7, 203.0.113.5", "203.0.113.5"],
    ["rubbish,203.0.113.5 , 10.9.0.3", "203.0.113.5"],
    ["203.0.113.5:51234", "203.0.113.5"],
    ["::FFFF:cb00:7105", "203.0.113.5"],
    ["[2001:DB8:0::1]:443, fd00::2", "2001:db8::1"],
    ["[2001:db8::1]", "2001:db8::1"],
  ])
    for (const proxy of ["10.0.0.2", "::ffff:10.0.0.2", "fd00::2"])
      assert.equal(addressBehind(proxy, header), client, header);
});

test("the client address is unknown if a trusted proxy forwards none", () => {
  for (const header of [
    undefined,
    "",
    "10.0.0.7,",
    "10.0.0.7, unknown",
    "10.9.0.3",
    "010.0.0.7",
    "127.0.0.1",
    "[::1",
  ])
    assert.equal(addressBehind("10.0.0.2", header), unknownAddress, header);
  const request = { socket: { remoteAddress: "10.0.0.2" }, headers: { forwarded: "for=10.0.0.7" } };
  assert.equal(clientAddressOf(request, proxies), unknownAddress);
});

test("a trusted proxy's header decides whether the client counts as using TLS", () => {
  const usesTls = (socket: object, scheme?: string): boolean =>
    clientUsesTls(
      { socket: { remoteAddress: "10.0.0.2", ...socket }, headers: { "x-forwarded-proto": scheme } },
      proxies,
    );
  assert.deepEqual(
    [usesTls({}, "https"), usesTls({}), usesTls({ encrypted: true }, "http"), usesTls({ encrypted: true })],
    [true, false, false, true],
  );
});
