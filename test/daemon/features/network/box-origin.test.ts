// Tests which origin a link gets, and what the test of the public address reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { boxOrigin, testPublicAddress } from "#features/network/index.ts";
import { publicAddresses } from "#features/network/public-addresses.ts";
import { pageAddress } from "#runtime/network/addresses.ts";
import { keys } from "#state/storage/keys.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";

const [own, chosen, asked] = ["https://10.0.0.5:8443", "https://print.example", "http://hall:8080"];

function createBox(publicAddress: string) {
  const { deps, world } = fakeBox();
  world.must({
    name: "set-establishment",
    by: { kind: "operator", name: "cli" },
    description: { publicAddress },
  });
  return { ...deps, addresses: () => ({ ipp: "", http: "", https: own }) };
}

test("the public address replaces the box's and the request's, except in a link back to the box that was asked", () => {
  const listOrigins = (box: ReturnType<typeof createBox>) => [
    boxOrigin(box, "site"),
    boxOrigin(box, "site", asked),
    boxOrigin(box, "outside"),
    boxOrigin(box, "this-box", asked),
    boxOrigin(box, "this-box"),
    boxOrigin(box, "direct"),
  ];
  assert.deepEqual(listOrigins(createBox("")), [own, asked, undefined, asked, own, own]);
  assert.deepEqual(listOrigins(createBox(chosen)), [chosen, chosen, chosen, asked, chosen, own]);
});

test("a public address with http:// is handed out encrypted, unless a proxy is named or TLS is out of reach", () => {
  const plain = "http://print.example:8080";
  const box = createBox(plain);
  assert.deepEqual(
    [boxOrigin(box, "site"), boxOrigin(box, "outside"), boxOrigin(box, "this-box")],
    Array(3).fill("https://print.example:8443"),
  );
  const network = { ...box.config.network, reverseProxies: ["10.0.0.9"] };
  assert.equal(boxOrigin({ ...box, config: { ...box.config, network } }, "site"), plain);
  const addresses = () => ({ ipp: "", http: "http://10.0.0.5:8080", https: "https://127.0.0.1:8443" });
  assert.equal(boxOrigin({ ...box, addresses }, "site"), plain);
});

test("a request under the public host with another port gets the public address in a link to this box", () => {
  assert.equal(boxOrigin(createBox(chosen), "this-box", "http://print.example:8080"), chosen);
});

test("a link to this box leads no other device to the administrator's own machine", () => {
  for (const host of ["localhost", "127.0.0.1", "[::1]"])
    assert.equal(boxOrigin(createBox(""), "this-box", `http://${host}:8080`), own);
});

test("under a shared name, a link to one of several boxes has that box's address, also if flags set its listeners", () => {
  const { deps, world } = fakeBox();
  const publicName = "print.example";
  Object.assign(deps.certificates, { publicName });
  const everywhere = { host: "0.0.0.0", port: 8443 };
  const listen = { http: everywhere, https: everywhere, ipp: everywhere };
  const listening = { ipp: "", http: "", https: "https://0.0.0.0:8443" };
  const addresses = (form?: "unnamed") => publicAddresses(listening, listen, form ? undefined : publicName);
  assert.equal(boxOrigin({ ...deps, addresses }, "this-box"), "https://print.example:8443");
  world.apply(new Map([[keys.box("annex" as BoxId), { id: "annex", name: "annex" }]]));
  assert.equal(boxOrigin({ ...deps, addresses }, "this-box"), pageAddress(listening.https, everywhere.host));
});

test("the public address passes its test only if the place's own pages answer there", async () => {
  const box = createBox(chosen);
  const tryWith = async (read: () => string) => {
    const send = async () => ({ status: 200, headers: {}, text: read() });
    return (await testPublicAddress({ ...box, http: { ...box.http, send } }, chosen)).code;
  };
  assert.equal(await tryWith(() => JSON.stringify({ publicAddress: chosen })), "address-answers");
  assert.equal(await tryWith(() => "Welcome to nginx"), "address-elsewhere");
  assert.equal(await tryWith(() => assert.fail("no connection")), "unreachable");
});
