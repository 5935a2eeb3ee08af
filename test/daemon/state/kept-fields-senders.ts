// Samples of the commands about claims, taught names and shared addresses, for the test of kept fields.
import type { SenderCommands } from "#state/decide/jobs/senders.ts";
import { by, j2, nobody, type Samples } from "./kept-fields-fixtures.ts";
import { amelie, asAmelie, byBox } from "./school.ts";

export const senderSamples: Samples<keyof SenderCommands | "claim-job"> = {
  "claim-job": () => ({
    by: asAmelie,
    job: j2,
    sender: { ...nobody, strength: "bound", user: amelie },
    teaching: { sessionSince: 0, namesakes: 0, holds: "always" },
  }),
  "disown-job": () => ({ by: asAmelie, job: j2, user: amelie }),
  "doubt-taught-name": () => ({ by: byBox, user: amelie, taught: j2 }),
  "remove-taught-name": () => ({ by, user: amelie, taught: j2 }),
  "notice-shared-address": () => ({ by: byBox, address: nobody.address, jobs: [j2] }),
  "correct-shared-address": (_, n) => ({ by, address: nobody.address, shared: n % 2 === 0 }),
};
