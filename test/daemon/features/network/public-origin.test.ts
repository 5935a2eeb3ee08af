// Tests which origin a link gets, and what the test of the public address reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { boxOrigin, linkOrigin, publicOrigin, testPublicAddress } from "#features/network/index.ts";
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
    linkOrigin(box),
    linkOrigin(box, asked),
    publicOrigin(box),
    boxOrigin(box, asked),
    boxOrigin(box),
  ];
  assert.deepEqual(listOrigins(createBox("")), [own, asked, undefined, asked, own]);
  assert.deepEqual(listOrigins(createBox(chosen)), [chosen, chosen, chosen, asked, chosen]);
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
