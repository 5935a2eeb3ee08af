// The boxes that share one ledger: every one of them as it is seen from here, and the acts that found, grow and shrink a cluster.
import { z } from "zod";
import { routes } from "./route.ts";
import { longText, text, time, yes } from "./shapes.ts";

const operator = { who: "operator" as const };

const boxView = z
  .object({
    id: z.string(),
    name: z.string(),
    /** Its place, from the list that it was expected from. */
    place: z.string().exactOptional(),
    role: z.enum(["alone", "voter", "observer"]),
    /** The box that answers this. */
    here: z.boolean(),
    /** Commands are decided there now. */
    executor: z.boolean(),
    /** silent: it was asked and did not answer. removed: for ever. */
    state: z.enum(["reached", "silent", "removed"]),
    addresses: z.array(z.string()),
    version: z.string().exactOptional(),
    /** An upgrade waits for this box. */
    late: z.boolean(),
    /** Since when upgrades go on without it. */
    passedOver: time.exactOptional(),
    /** Halted: the box prints nothing until an administrator lets it go on: its data is an older copy, or its journal is damaged. */
    halt: z.enum(["copy", "damaged"]).exactOptional(),
    /** Revisions it has not seen yet. */
    behind: z.int().exactOptional(),
    /** Journal entries it has not brought to the ledger yet. */
    undrained: z.int().exactOptional(),
    /** Amount set aside for it, over all accounts. */
    setAside: z.int().exactOptional(),
    /** Overdraft that all users together may make there in one outage. */
    overdraft: z.int().exactOptional(),
    /** Reserved there for releases whose end it has not told. */
    open: z.int().exactOptional(),
    /** Store of a voter, in bytes: size of the file, its contents, and the limit from which on nothing more is accepted. */
    storage: z.object({ file: z.int(), used: z.int(), limit: z.int() }).exactOptional(),
    /** Time of its last answer. */
    seenAt: time.exactOptional(),
    joinedAt: time.exactOptional(),
    removed: z.object({ at: time, reason: z.string() }).exactOptional(),
    /** Sentence that says what works there now. */
    sentence: z.string(),
  })
  .meta({ id: "ClusterBox" });
export type ClusterBoxView = z.output<typeof boxView>;

const clusterView = z
  .object({
    /** alone: this box is in no cluster. */
    role: z.enum(["alone", "voter", "observer"]),
    /** This box hears the voters. */
    linked: z.boolean(),
    cutOffSince: time.exactOptional(),
    /** Feature level that every box has: raised some minutes after the last one is upgraded. */
    level: z.int(),
    /** State of an upgrade, in a sentence. Absent: none is under way. */
    upgrade: z.string().exactOptional(),
    /** Number of voters that may fail at once while the others go on. */
    mayFail: z.int(),
    /** Sentence that says what works here now and what waits. */
    sentence: z.string(),
    /** Amounts at boxes that do not answer now: credit set aside there, and the largest overdraft, in ten-thousandths. */
    exposure: z.object({ setAside: z.int(), overdraft: z.int() }),
    boxes: z.array(boxView),
  })
  .meta({ id: "Cluster" });
export type ClusterView = z.output<typeof clusterView>;

const begun = z.object({ startedAt: time });
const done = z.object({ done: z.literal(true) });
const named = z.object({ box: text.max(100) });

export const clusterRoutes = routes({
  "GET /api/v1/outage": {
    who: "anyone",
    summary: "Since when this box is cut off from those that decide; `since` is absent while it is not",
    answer: z.object({ since: time.exactOptional() }),
  },
  "GET /api/v1/cluster": {
    ...operator,
    summary: "Every box, as it is seen from this one",
    answer: clusterView,
  },
  "POST /api/v1/cluster": {
    ...operator,
    summary: "Begin a cluster with this box: its store moves to etcd, nothing is lost, and it starts again",
    answer: begun,
  },
  "POST /api/v1/cluster/tokens": {
    ...operator,
    summary:
      "Make a token that lets one box in, within 15 minutes; `replaces`: in the place of that box, which is removed",
    body: z.strictObject({ replaces: text.max(100).exactOptional() }),
    answer: z.object({ token: z.string(), until: time }),
  },
  "POST /api/v1/cluster/membership": {
    ...operator,
    summary:
      "Join the cluster that the token is of. This box must be new: it takes over everything, and starts again",
    body: z.strictObject({ token: longText }),
    answer: begun,
  },
  "DELETE /api/v1/cluster/membership": {
    ...operator,
    summary:
      "Leave the cluster: what this box set aside goes back, and it keeps nothing. Refused while it holds jobs or is needed to decide; `forget`: also where no other box hears it, and what it has not told is lost",
    query: z.strictObject({ forget: yes.exactOptional() }),
    answer: begun,
  },
  "POST /api/v1/cluster/boxes/{box}/vote": {
    ...operator,
    summary: "Let an observer keep and decide: it becomes a voter",
    params: named,
    answer: done,
  },
  "DELETE /api/v1/cluster/boxes/{box}/vote": {
    ...operator,
    summary: "Make a voter an observer",
    params: named,
    answer: done,
  },
  "DELETE /api/v1/cluster/boxes/{box}": {
    ...operator,
    summary:
      "Remove a box for ever: whatever it shows, it is heard no more. What it had printed and not told goes to suspense",
    params: named,
    query: z.strictObject({ reason: text.max(200) }),
    answer: done,
  },
  "POST /api/v1/cluster/boxes/{box}/passed-over": {
    ...operator,
    summary:
      "Let upgrades go on without a box that said nothing for 30 days. It works again once it is upgraded itself",
    params: named,
    answer: done,
  },
  "DELETE /api/v1/cluster/boxes/{box}/holdings": {
    ...operator,
    summary:
      "Free what is set aside for a box, and reserved there: nobody expects it back soon. What it tells later of prints goes to suspense, with an alarm; what was paid in there is credited",
    params: named,
    query: z.strictObject({ reason: text.max(200) }),
    answer: z.object({ freed: z.int() }),
  },
  "POST /api/v1/cluster/recovery": {
    who: "owner",
    summary:
      "Go on with this box alone after most voters are lost for good. What only they knew in the last moment is lost",
    body: z.strictObject({ name: text.max(100) }),
    answer: begun,
  },
  "POST /api/v1/cluster/takeover": {
    ...operator,
    summary: "Recover as by the socket, but only while this box is cut off",
    body: z.strictObject({ name: text.max(100) }),
    answer: begun,
  },
  "POST /api/v1/cluster/resumption": {
    ...operator,
    summary:
      "Let this box go on whose data is an older copy: what it did alone and the others do not know is set aside on its disk",
    body: z.strictObject({ reason: text.max(200) }),
    answer: done,
  },
});
