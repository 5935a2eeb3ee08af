// Jobs: the listeners that receive them (IPP, LPD, raw TCP, mail), and the API to list, release and delete
// them.

import { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { StartupCore } from "#core.ts";
import type { Queue } from "#domain/printers/printing.ts";
import type { Certificates } from "#features/network/index.ts";
import type { SignedInPeople, SignIn } from "#features/sign-in/index.ts";
import type { Computers } from "#printing/jobs/job-sender.ts";
import type { Printing } from "#printing/start.ts";
import type { Addresses } from "#runtime/network/addresses.ts";
import type { ListenAddresses } from "#settings/listen-addresses.ts";
import { Clouds } from "./clouds/clouds.ts";
import { listInheritedDevices } from "./inherited-devices.ts";
import { serveJobContents } from "./job-contents.ts";
import { createJobListeners } from "./listeners/ipp-listeners.ts";
import { receiveMail } from "./listeners/mail-listener.ts";
import { createUploader } from "./listeners/uploads.ts";
import { PlainSenders } from "./plain-senders.ts";
import type { JobsService } from "./service.ts";

export { mayReleaseWithoutCode } from "./api-release-checks.ts";
export { handlers } from "./handlers.ts";
export {
  type ContentReader,
  describePictures,
  mayReadOrderedJob,
  openOrderedFile,
  readJobPicture,
} from "./job-contents.ts";
export { printersForJob } from "./job-printers.ts";
export { boxLabelOf, findJobsByNumber, findLiveJob, resolveJobId, unknownJob } from "./job-refs.ts";
export { isToBeDeleted } from "./job-stop.ts";
export { buildJobView, describeDoubt } from "./job-view.ts";
export type { JobsService } from "./service.ts";

interface JobsNeeds
  extends Pick<
    JobsService,
    | "addresses"
    | "printers"
    | "visits"
    | "mailedVisits"
    | "scans"
    | "terminals"
    | "documentBoxes"
    | "plainDevices"
  > {
  readonly certificates: Certificates;
  readonly printing: Printing;
  readonly signIn: SignIn;
  readonly signedInPeople: SignedInPeople;
  readonly identify: (queue: Queue) => void;
  readonly listen: ListenAddresses;
  /** The IPP listeners write their addresses into this object once they are open. */
  readonly listening: Addresses;
}

export async function start(core: StartupCore, needs: JobsNeeds): Promise<JobsService> {
  const { accounting, secrets, http, config, log } = core;
  const { certificates, addresses, printers, visits, scans, printing, listen, listening, signedInPeople } =
    needs;
  const { plainDevices } = needs;
  const { tls } = certificates;
  const plainSenders = await PlainSenders.open({
    ...core,
    inherit: (ippSenders) => plainDevices.inherit(listInheritedDevices(core, ippSenders)),
  });
  core.shutdown.add("plain senders", () => plainSenders.close());
  const computers: Computers = { signedIn: signedInPeople };
  const listeners = await createJobListeners({ ...core, ...needs, plainSenders, computers });
  await listeners.open(listen, listening, tls);
  await listeners.openLegacy();
  const service: JobsService = {
    subscriptions: listeners.subscriptions,
    certificates,
    addresses,
    printers,
    visits,
    mailedVisits: needs.mailedVisits,
    scans,
    terminals: needs.terminals,
    plainSenders,
    plainDevices,
    signedIn: signedInPeople,
    claimAttempts: new SignInAttempts(core),
    release: (request) => printing.releases.releaseOnce(request),
    progressOf: (job) => printing.releases.progressOf(job),
    stops: printing.stops,
    windows: printing.windows,
    unreachableBox: printing.unreachableBox,
    isDocumentLost: printing.isDocumentLost,
    locks: printing.locks,
    pictures: printing.spool.pictures,
    documents: printing.spool,
    pagePictures: printing.pagePictures,
    documentBoxes: needs.documentBoxes,
    deletions: printing.deletions,
    kept: printing.kept,
    upload: createUploader(printing, accounting),
    clouds: new Clouds({
      accounting,
      secrets,
      http,
      log: log.child("clouds"),
      addressOf: (kind) => config.clouds[kind],
    }),
  };
  serveJobContents({ ...core, ...service });
  await receiveMail({ ...core, ...service }, tls);
  return service;
}
