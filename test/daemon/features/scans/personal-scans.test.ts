// Tests reading a user's scans that are stored on another box. An observer (a box that does not vote in the
// cluster) is allowed to read them only if it presents that user's browser session.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, ScanId, UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { PersonalScans, type PersonalScansParts } from "#features/scans/personal-scans.ts";
import type { Scan } from "#features/scans/scan-store.ts";
import type { DocumentPeers } from "#printing/jobs/remote-documents.ts";
import { tokenHash } from "#runtime/crypto/secrets.ts";
import { createLog } from "#runtime/logs/log.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const office = "office" as BoxId;
const branch = "branch" as BoxId;
const annex = "annex" as BoxId;
const ann = "u-ann" as UserId;
const letter = { id: "s-1" as ScanId, at: 1, name: "Letter.pdf", owner: ann } as Scan;
const clock = new ManualClock();

async function* bytes(text: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text);
}

interface Site {
  /** The box that asks, and the one that has Ann's scan. */
  readonly at?: BoxId;
  readonly holder?: BoxId;
  /** Gathers the boxes that were shown the session's token. */
  readonly told?: Set<string>;
  /** Where Ann may have her scans sent. */
  readonly targets?: readonly string[];
  /** Gathers the boxes that handed the scan out. */
  readonly downloads?: BoxId[];
}

/** Sets up three connected boxes, of which only the office has a vote in the cluster. */
function setUpBoxes(
  session: object,
  { at = branch, holder = office, told, targets = ["portal"], downloads }: Site = {},
) {
  const served = new Map<string, Parameters<DocumentPeers["serve"]>[1]>();
  const boxes = [office, branch, annex].map((id) => ({ id, role: id === office ? "voter" : "observer" }));
  const ask = ({ name, id }: { name: string; id?: string }): unknown => {
    if (name === "boxes") return boxes;
    if (name === "box") return boxes.find((box) => box.id === id);
    if (name === "session")
      return id === tokenHash("token")
        ? { user: ann, agent: "", address: "", createdAt: clock.now(), seenAt: clock.now(), ...session }
        : undefined;
    return name === "user" && id === ann ? { id: ann, closed: false } : undefined;
  };
  const open = (box: BoxId): PersonalScans => {
    const own = box === holder ? [letter] : [];
    const peers: DocumentPeers = {
      serve: (path, handler) => void served.set(`${box} ${path}`, handler),
      call: async (to, path, { query = {}, body = {} }) => {
        if (JSON.stringify([query, body]).includes("token")) told?.add(to);
        const call = {
          node: box,
          query: new URLSearchParams(query),
          body: bytes(JSON.stringify(body)),
          signal: new AbortController().signal,
        };
        const answer = await served.get(`${to} ${path}`)?.(call);
        if (!answer || answer.status === 404) throw new Error("no");
        const { body: given = {} } = answer;
        return {
          body:
            Symbol.asyncIterator in given
              ? (given as AsyncIterable<Uint8Array>)
              : bytes(JSON.stringify(given)),
        };
      },
    };
    const scans = {
      of: (user: UserId) => own.filter(({ owner }) => owner === user),
      claimable: () => [],
      mayWaitAtDesk: () => false,
      removeSoon: async () => void own.pop(),
      targets: () => targets,
      download: () => {
        downloads?.push(box);
        return bytes("the letter");
      },
    };
    const others = { peers, neighbours: { of: () => undefined } };
    return new PersonalScans({
      scans,
      box,
      accounting: { query: ask },
      others,
      clock,
      log: createLog({ level: "error" }),
    } as unknown as PersonalScansParts);
  };
  return boxes.map(({ id }) => open(id))[boxes.findIndex(({ id }) => id === at)] ?? assert.fail();
}

test("a voter asks other boxes for a person's scans without showing them the session's token", async () => {
  const told = new Set<string>();
  const here = setUpBoxes({}, { at: office, holder: annex, told });
  assert.equal((await here.list(ann, "token")).scans.length, 1);
  assert.deepEqual([...told], []);
});

test("an observer reaches another observer's scans through a voter, which alone sees the token", async () => {
  const told = new Set<string>();
  const there = setUpBoxes({}, { holder: annex, told });
  const read = await there.read(ann, letter.id, "token");
  assert.equal(!isRefusal(read) && (await readBodyText(read.document)), "the letter");
  assert.ok(isRefusal(await there.read(ann, letter.id, "another")));
  assert.ok(isRefusal(await there.act(ann, letter.id, { act: "remove" }, "another")));
  assert.deepEqual(await there.act(ann, letter.id, { act: "remove" }, "token"), letter);
  assert.deepEqual((await there.list(ann, "token")).scans, []);
  assert.deepEqual([...told], [office]);
});

test("a non-voting box can fetch a user's scans from other boxes only with that user's session", async () => {
  const there = setUpBoxes({});
  assert.equal((await there.list(ann, "token")).scans.length, 1);
  const read = await there.read(ann, letter.id, "token");
  assert.equal(!isRefusal(read) && (await readBodyText(read.document)), "the letter");
  for (const shown of [undefined, "another"]) {
    assert.equal((await there.list(ann, shown)).scans.length, 0);
    assert.ok(isRefusal(await there.read(ann, letter.id, shown)));
    assert.ok(isRefusal(await there.act(ann, letter.id, { act: "remove" }, shown)));
  }
  assert.equal(
    (await setUpBoxes({ onlyAt: branch }).list(ann, "token")).scans.length,
    0,
    "a session that it opened itself proves nothing",
  );
});

test("only an owner who may scan to the portal downloads a scan, and a refusal fetches it from no box", async () => {
  const downloads: BoxId[] = [];
  const download = async (user: string, holder: BoxId, targets: readonly string[]): Promise<string> => {
    const here = setUpBoxes({}, { at: office, holder, targets, downloads });
    const outcome = await here.read(user as UserId, letter.id, "token");
    return isRefusal(outcome) ? outcome.refused : "done";
  };
  for (const holder of [office, annex]) {
    assert.equal(await download(ann, holder, ["mail"]), "right-missing");
    assert.equal(await download("bob", holder, ["portal"]), "no-such-thing");
    assert.equal(await download(ann, holder, ["mail", "portal"]), "done");
  }
  assert.deepEqual(downloads, [office, annex]);
});
