// Tests that an uploaded or ACME certificate serves all boxes of a site, and when a box keeps its own.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { dayMs } from "#domain/time-units.ts";
import { parseCertificateBundle } from "#features/network/certificates/bundle.ts";
import {
  type CertificateChoice,
  CertificateFiles,
} from "#features/network/certificates/certificate-files.ts";
import { until } from "#test/e2e/support/boxes.ts";
import { startPebble } from "#test/fakes/pebble.ts";
import { needs } from "#test/setup/tools.ts";
import { host, readShown, SiteBoxes } from "./site-boxes.ts";

test("an uploaded certificate reaches boxes that join later, and its removal reaches all", async () => {
  await using boxes = new SiteBoxes();
  const a = await boxes.start("a");
  assert.equal(await a.upload(await boxes.buy(90), ""), undefined);
  const [b, c] = [await boxes.start("b"), await boxes.start("c", "observer")];
  for (const box of [a, b, c]) assert.match((await readShown(box)).issuer, /School/);
  assert.doesNotMatch(JSON.stringify([...boxes.site.world.records]), /PRIVATE KEY/);
  assert.equal(await b.backToOwn(), undefined);
  await boxes.settle();
  for (const box of [a, b, c]) assert.equal(box.state().source, "own");
  await assert.rejects(readFile(join(boxes.root, "c/secrets/tls/uploaded.pem")));
});

test("an upload at a cut-off box holds only there, until it is removed", async () => {
  await using boxes = new SiteBoxes();
  const [a, b] = [await boxes.start("a"), await boxes.start("b")];
  await a.upload(await boxes.buy(90), "");
  boxes.site.cutOff.add("b");
  assert.equal((await b.backToOwn())?.refused, "box-cut-off");
  assert.equal(await b.upload(await boxes.buy(100), ""), undefined);
  boxes.site.cutOff.clear();
  await boxes.settle();
  assert.deepEqual([a.state().apart, b.state().apart], [undefined, true]);
  assert.notEqual(b.externalUntil, a.externalUntil);
  await b.backToOwn();
  assert.deepEqual([b.externalUntil, b.state().apart], [a.externalUntil, undefined]);
});

test("boxes with a name each keep the certificate of that name", async () => {
  await using boxes = new SiteBoxes();
  boxes.names = ["a.school.example", "b.school.example"];
  const [a, b] = [await boxes.start("a"), await boxes.start("b")];
  await a.upload(await boxes.buy(90, "a.school.example"), "");
  await b.upload(await boxes.buy(90, "b.school.example"), "");
  await boxes.settle();
  assert.deepEqual(
    [a, b].flatMap((box) => box.state().inForce?.names),
    boxes.names,
  );
});

test("after an upgrade, the upload of one box does not end the ACME renewals of another", async () => {
  await using boxes = new SiteBoxes();
  const upgrade = async (name: string, choice: CertificateChoice) => {
    const bundles = (await boxes.buy(90)).map((file) => parseCertificateBundle(file.toString()));
    await new CertificateFiles(join(boxes.root, name)).saveExternal({ ...choice, bundles });
    return boxes.start(name);
  };
  const settings = { directory: "https://127.0.0.1:1/", email: "print@school.example", names: [host] };
  await upgrade("a", { source: "uploaded" });
  await boxes.settle();
  const b = await upgrade("b", { source: "acme", acme: { settings, failures: 0 } });
  await b.followSite();
  assert.deepEqual([b.state().source, b.state().apart], ["acme", true]);
});

test("one voter orders by ACME for all, whichever box is asked, and another voter renews", {
  skip: needs("openssl", "pebble"),
}, async (t) => {
  await using boxes = new SiteBoxes();
  const [a, b, asked] = [await boxes.start("a"), await boxes.start("b"), await boxes.start("c", "observer")];
  const web = createServer(({ url = "" }, response) => response.end(asked.proof(url.replace(/.*\//, ""))));
  await once(web.listen(0, "127.0.0.1"), "listening");
  t.after(() => web.close());
  const { close: _close, ...server } = await startPebble(t, {
    httpPort: (web.address() as AddressInfo).port,
  });
  const settings = { ...server, email: "print@school.example", names: [host] };
  const waitForOrder = async (): Promise<string> => {
    await until(async () => {
      await boxes.settle();
      return [a, b, asked].every((box) => box.state().acme?.step === undefined);
    }, "the order ends");
    assert.equal(asked.state().acme?.problem, undefined);
    const { fingerprint256 } = await readShown(asked);
    assert.equal((await readShown(b)).fingerprint256, fingerprint256);
    return fingerprint256;
  };
  assert.equal(await a.order(settings), undefined);
  const first = await waitForOrder();
  assert.match((await readShown(asked, host, ["rsa"])).issuer, /Pebble/);
  for (const box of [b, asked]) assert.equal(await box.order(settings), undefined);
  assert.equal(await waitForOrder(), first, "the same form at another box orders nothing");
  assert.doesNotMatch(
    await readFile(join(boxes.root, "c/secrets/tls/chosen.json"), "utf8"),
    /accountKey|hmac"/i,
  );

  await boxes.stop("a");
  boxes.clock.advance(41 * dayMs);
  assert.notEqual(await waitForOrder(), first);
});
