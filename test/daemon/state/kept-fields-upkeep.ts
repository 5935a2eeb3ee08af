// Samples of the commands of rollouts and nightly backups, for the test of kept fields.
import type { RolloutCommands } from "#state/decide/boxes/rollouts.ts";
import { by, type Samples } from "./kept-fields-fixtures.ts";
import { box } from "./world.ts";

const update = {
  by,
  box,
  release: { version: "9.0.0", built: 1 },
  file: { architecture: "x64", sha256: "a".repeat(64) },
};

export const upkeepSamples: Samples<
  keyof RolloutCommands | `${"set" | "remove" | "begin" | "end"}-nightly-backup`
> = {
  "set-nightly-backup": (_, n) => ({
    by,
    plan: { at: "02:00", zone: "UTC", folder: "/mnt/nas", keep: (n % 90) + 1 },
    secrets: { passphrase: `p${n}` },
  }),
  "remove-nightly-backup": () => ({ by }),
  "begin-nightly-backup": () => ({ by, box, asked: true }),
  "end-nightly-backup": (world, n) => ({
    by,
    box,
    folder: "/mnt/nas",
    file: { name: `${n}`, at: world.now, bytes: n },
  }),
  "start-rollout": () => update,
  "offer-rollout": () => update,
  "steer-rollout": () => ({ by, state: "stopped" }),
  "take-update-turn": () => ({ by, box, round: 1, statusAt: 0 }),
  "report-update": () => ({ by, box, round: 1, stage: "ready" }),
  "finish-rollout": () => ({ by, round: 1 }),
};
