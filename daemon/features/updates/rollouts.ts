// Begins a rollout with a file that was uploaded to this box, or that it found on the site's server.
import type { Accounting } from "#accounting.ts";
import { isNewOffer, isRolloutOpen, type Rollout } from "#domain/boxes/rollout.ts";
import { defined } from "#domain/defined.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type BundleHeader, isOlderRelease, type Release } from "#update-format/bundle.ts";
import type { MemberParts } from "./rollout-member.ts";
import { type BoxProgress, listProgress } from "./rollout-progress.ts";
import { refuseFile } from "./update-files.ts";

interface Sender {
  readonly by: Actor;
  /** That of the request, which proves to a voter who asks. */
  readonly accounting: Pick<Accounting, "execute">;
}

export interface Rollouts {
  /** Keeps a file, and has all boxes install it. Without a sender, the file is from the site's server. */
  take(document: AsyncIterable<Uint8Array>, sender?: Sender): Promise<Release | Refusal>;
  /** Says whether a file on the site's server is worth its download. */
  wants(header: BundleHeader): boolean;
  listBoxes(rollout: Rollout): readonly BoxProgress[];
}

export function openRollouts(parts: MemberParts): Rollouts {
  const { accounting, box, files, updates, clock } = parts;

  const announce = async (header: BundleHeader, sender: Sender | undefined): Promise<Release | Refusal> => {
    const { version, built, architecture, edition, sha256 } = header;
    const release = { version, built };
    const running = (await updates.running()) ?? { version: parts.version, built };
    if (isOlderRelease(release, running)) return refuseFile("older");
    const input = { box, release, file: { architecture, ...defined({ edition }), sha256 } };
    const outcome = sender
      ? await sender.accounting.execute({ name: "start-rollout", by: sender.by, ...input })
      : await accounting.execute({ name: "offer-rollout", by: { kind: "box", name: box }, ...input });
    return isRefusal(outcome) ? outcome : release;
  };

  return {
    take: (document, sender) => files.receive(document, (header) => announce(header, sender)),
    wants(header) {
      const rollout = accounting.query({ name: "rollout" });
      const isBehind = rollout && isRolloutOpen(rollout) && isOlderRelease(header, rollout.release);
      return !isBehind && !rollout?.turn && isNewOffer(rollout, header, header);
    },
    listBoxes: (rollout) => listProgress(parts, rollout, clock.now()),
  };
}
