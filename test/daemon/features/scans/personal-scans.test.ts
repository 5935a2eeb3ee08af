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
const ann = "u-ann" as UserId;
const letter = { id: "s-1" as ScanId, at: 1, name: "Letter.pdf", owner: ann } as Scan;
const clock = new ManualClock();

async function* bytes(text: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text);
}

/**
 * Sets up two connected boxes: one with a vote in the cluster, which has a scan of Ann's, and one without.
 */
function setUpBoxes(session: object, at: BoxId = branch, sent: unknown[] = []) {
  const served = new Map<string, Parameters<DocumentPeers["serve"]>[1]>();
  const ask = ({ name, id }: { name: string; id?: string }): unknown => {
    if (name === "boxes") return [{ id: office }, { id: branch, role: "observer" }];
    if (name === "box") return { id, ...(id === branch ? { role: "observer" } : {}) };
    if (name === "session")
      return id === tokenHash("token")
        ? { user: ann, createdAt: clock.now(), seenAt: clock.now(), ...session }
        : undefined;
    return name === "user" && id === ann ? { id: ann, closed: false } : undefined;
  };
  const open = (box: BoxId): PersonalScans => {
    const own = box === office ? [letter] : [];
    const peers: DocumentPeers = {
      serve: (path, handler) => void served.set(`${box} ${path}`, handler),
      call: async (to, path, { query = {}, body = {} }) => {
        sent.push(body);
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
      read: () => bytes("the letter"),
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
  const [voter, observer] = [open(office), open(branch)];
  return at === office ? voter : observer;
}

test("a voter asks other boxes for a person's scans without showing them the session's token", async () => {
  const sent: unknown[] = [];
  assert.equal((await setUpBoxes({}, office, sent).list(ann, "token")).scans.length, 1);
  assert.deepEqual(sent, [{ shown: "" }]);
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
