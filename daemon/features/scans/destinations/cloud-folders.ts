// People's cloud folders: tries one before it is saved, and writes scans into it while the site allows its server.
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import type { CloudAccess } from "#domain/jobs/scans/cloud.ts";
import type { ScanProblem } from "#domain/jobs/scans/scan.ts";
import { type CloudFolder, isCloudServerAllowed } from "#domain/jobs/scans/scan-preferences.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { HttpClient } from "#runtime/outgoing/http-client.ts";
import type { FolderFile, FolderOutcome } from "#runtime/outgoing/smb-client.ts";
import { type Language, say } from "#words/index.ts";
import { scanPreferencesOf } from "../scanners.ts";
import { deliverToWebdav } from "./webdav-client.ts";

export interface CloudFoldersParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "decrypt">;
  readonly http: Pick<HttpClient, "open">;
  /** The address of the site's Nextcloud, if it has one. */
  readonly nextcloud: () => string | undefined;
  readonly clock: Pick<Clock, "monotonic" | "now">;
}

/** Limits a person's trials, so that the box is of no use for guessing passwords at a server. */
const maxTrials = 10;
const trialWindowMs = 15 * minuteMs;

/** The small file with which a folder is tried. */
export function buildTrialFile(language: Language, id = "trial"): FolderFile {
  const text = Buffer.from(`${say(language, "scan.trial.text")}\n`);
  return {
    name: say(language, "scan.trial.name"),
    id,
    bytes: text.length,
    open: async function* () {
      yield text;
    },
  };
}

export class CloudFolders {
  readonly #parts: CloudFoldersParts;
  #trials: { readonly user: UserId; readonly at: number }[] = [];

  constructor(parts: CloudFoldersParts) {
    this.#parts = parts;
  }

  /** Returns the access that a person has granted to the site's present Nextcloud. */
  nextcloudAccessOf(user: UserId): CloudAccess | undefined {
    const { accounting, nextcloud } = this.#parts;
    const access = accounting.query({ name: "clouds", user }).nextcloud;
    return access?.address === nextcloud()?.replace(/(?<!\/)\/+$/, "") ? access : undefined;
  }

  /** Writes a small file into a folder, and leaves it there. */
  async trial(user: UserId, folder: CloudFolder, language: Language): Promise<Refusal | undefined> {
    const { clock } = this.#parts;
    const now = clock.monotonic();
    this.#trials = this.#trials.filter(({ at }) => now - at < trialWindowMs);
    if (this.#trials.filter((each) => each.user === user).length >= maxTrials)
      return refuse("scan-not-delivered", { detail: "cloud-trials" });
    this.#trials.push({ user, at: now });
    const outcome = await this.#write(user, folder, buildTrialFile(language, String(clock.now())));
    return "problem" in outcome
      ? refuse("scan-not-delivered", { detail: outcome.problem, told: outcome.response })
      : undefined;
  }

  async deliver(user: UserId, file: FolderFile, signal: AbortSignal): Promise<FolderOutcome> {
    const { cloud } = scanPreferencesOf(this.#parts.accounting, user);
    return cloud ? this.#write(user, cloud, file, signal) : { problem: "cloud-off", response: "" };
  }

  async #write(
    user: UserId,
    folder: CloudFolder,
    file: FolderFile,
    signal?: AbortSignal,
  ): Promise<FolderOutcome> {
    const { secrets, http } = this.#parts;
    const place = this.#locate(user, folder);
    if (typeof place === "string") return { problem: place, response: "" };
    const password = secrets.decrypt(place.secret);
    if (password === undefined)
      return { problem: "cloud-password", response: "the kept password cannot be opened" };
    return deliverToWebdav(http, { url: place.url, login: place.login, password }, file, signal);
  }

  #locate(user: UserId, folder: CloudFolder): Extract<CloudFolder, { kind: "webdav" }> | ScanProblem {
    if (folder.kind === "webdav")
      return isCloudServerAllowed(this.#parts.accounting.query({ name: "scanning" }), folder.url)
        ? folder
        : "cloud-server";
    const access = this.nextcloudAccessOf(user);
    if (!access || access.account !== folder.account) return "cloud-off";
    const path = [access.account, ...folder.path.split("/")].map(encodeURIComponent).join("/");
    return {
      kind: "webdav",
      url: `${access.address}/remote.php/dav/files/${path}/`,
      login: access.login,
      secret: access.secret,
    };
  }
}
