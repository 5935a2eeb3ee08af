// A fake eSCL (Mopria Alliance) scanner over HTTP, with a flatbed and a document feeder. Its quirks are the
// ones that sane-airscan handles (airscan-escl.c). Its sizes come from recorded ScannerCapabilities: Letter
// and A4 on the flatbed, Legal in the feeder.
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { systemClock } from "#runtime/clock.ts";

export interface EsclScannerFake extends AsyncDisposable {
  /** Base URL of the scanner, `http://127.0.0.1:PORT/eSCL`. */
  readonly address: string;
  /** XML bodies of the scan requests received. */
  readonly orders: readonly string[];
  /** Number of canceled scans. */
  readonly canceled: number;
  /** Sheets in the feeder. */
  sheets: number;
  /** Simulated problem: `jam` if the feeder is stuck, `busy` if another user is scanning. */
  trouble: "jam" | "busy" | undefined;
  /** Drops the connection after this many pages. */
  breaksAfter: number;
  /** Time that a page takes. */
  pageMs: number;
  /** By page number, the HTTP statuses to return before that page is ready. */
  latePages: Record<number, number[]>;
  /** Stops the scan after `pages` pages, by a paper jam or a cancel at the panel. */
  stopsAfter: { readonly pages: number; readonly cause: "jam" | "cancel" } | undefined;
}

/** Width and height, in 300ths of an inch. */
type Area = readonly [width: number, height: number];

export interface ScannerModel {
  /** A recorded ScannerCapabilities document, and the Server header that came with it. */
  readonly capabilities?: string;
  readonly server?: string | undefined;
  readonly name?: string;
  readonly glass?: Area;
  readonly feeder?: Area;
  /** The feeder centres the paper, as on Canon's MF620C and HP's ScanJet 4500. */
  readonly centersPaper?: boolean;
  /**
   * While a scanned page is not ready yet, the scanner reports that it is idle and that its feeder is empty.
   * Brother's MFC-L2710DW reports its feeder this way.
   */
  readonly hidesLatePages?: boolean;
  /** Lists its jobs in ScannerStatus, as HP scanners do. */
  readonly listsJobs?: boolean;
  /**
   * The feeder stays ScannerAdfProcessing after the last page until the job is deleted, as on Kyocera
   * scanners.
   */
  readonly staysProcessing?: boolean;
  /** Accepts jobs only with `Host: localhost`, as HP's LaserJet MFP M630 does. */
  readonly needsLocalhost?: boolean;
  /** Prefix of the Location header of a new job. Xerox's B215 sends `http://[fe80`. */
  readonly origin?: string;
}

interface ScanJob {
  left: number;
  given: number;
  state: "Processing" | "Completed" | "Aborted" | "Canceled";
}

const caps = ([
  width,
  height,
]: Area): string => `<scan:MinWidth>16</scan:MinWidth><scan:MaxWidth>${width}</scan:MaxWidth>
<scan:MinHeight>16</scan:MinHeight><scan:MaxHeight>${height}</scan:MaxHeight><scan:MaxScanRegions>1</scan:MaxScanRegions>
<scan:SettingProfiles><scan:SettingProfile>
<scan:ColorModes><scan:ColorMode>Grayscale8</scan:ColorMode><scan:ColorMode>RGB24</scan:ColorMode></scan:ColorModes>
<scan:DocumentFormats><pwg:DocumentFormat>image/jpeg</pwg:DocumentFormat><scan:DocumentFormatExt>image/jpeg</scan:DocumentFormatExt></scan:DocumentFormats>
<scan:SupportedResolutions><scan:DiscreteResolutions>
${[75, 150, 300].map((dpi) => `<scan:DiscreteResolution><scan:XResolution>${dpi}</scan:XResolution><scan:YResolution>${dpi}</scan:YResolution></scan:DiscreteResolution>`).join("")}
</scan:DiscreteResolutions></scan:SupportedResolutions>
</scan:SettingProfile></scan:SettingProfiles>
<scan:SupportedIntents><scan:Intent>Document</scan:Intent></scan:SupportedIntents>
<scan:MaxOpticalXResolution>300</scan:MaxOpticalXResolution><scan:MaxOpticalYResolution>300</scan:MaxOpticalYResolution>`;

const names =
  'xmlns:scan="http://schemas.hp.com/imaging/escl/2011/05/03" xmlns:pwg="http://www.pwg.org/schemas/2010/12/sm"';
const centered = "<scan:Justification><pwg:XImagePosition>Center</pwg:XImagePosition></scan:Justification>";

function writeCapabilities({
  name = "Simulated MFP 100",
  glass = [2550, 3508],
  feeder = [2550, 4200],
  centersPaper,
}: ScannerModel): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<scan:ScannerCapabilities ${names}>
<pwg:Version>2.63</pwg:Version><pwg:MakeAndModel>${name}</pwg:MakeAndModel><pwg:SerialNumber>SIM-100</pwg:SerialNumber>
<scan:UUID>4509a320-00a0-008f-00b6-00507510eca9</scan:UUID>
<scan:Platen><scan:PlatenInputCaps>${caps(glass)}</scan:PlatenInputCaps></scan:Platen>
<scan:Adf><scan:AdfSimplexInputCaps>${caps(feeder)}</scan:AdfSimplexInputCaps><scan:AdfDuplexInputCaps>${caps(feeder)}</scan:AdfDuplexInputCaps>
<scan:FeederCapacity>100</scan:FeederCapacity><scan:AdfOptions><scan:AdfOption>DetectPaperLoaded</scan:AdfOption><scan:AdfOption>Duplex</scan:AdfOption></scan:AdfOptions>
${centersPaper ? centered : ""}</scan:Adf>
</scan:ScannerCapabilities>`;
}

class SimulatedScanner {
  sheets = 0;
  trouble: EsclScannerFake["trouble"] = undefined;
  breaksAfter = Number.POSITIVE_INFINITY;
  pageMs = 0;
  canceled = 0;
  latePages: EsclScannerFake["latePages"] = {};
  stopsAfter: EsclScannerFake["stopsAfter"] = undefined;
  readonly orders: string[] = [];
  readonly #jobs = new Map<string, ScanJob>();
  readonly #page: (number: number) => Uint8Array;
  readonly #model: ScannerModel;

  constructor(page: (number: number) => Uint8Array, model: ScannerModel) {
    this.#page = page;
    this.#model = model;
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const path = request.url ?? "";
    const [, id = ""] = /^\/eSCL\/ScanJobs\/([\w-]+)/.exec(path) ?? [];
    const job = this.#jobs.get(id);
    const xml = (body: string): void =>
      void response.writeHead(200, { "content-type": "text/xml" }).end(body);
    if (this.#model.server) response.setHeader("server", this.#model.server);
    if (path === "/eSCL/ScannerCapabilities")
      return xml(this.#model.capabilities ?? writeCapabilities(this.#model));
    if (path === "/eSCL/ScannerStatus") return xml(this.#writeStatus());
    if (path === "/eSCL/ScanJobs" && request.method === "POST") return this.#begin(request, response);
    if (path.endsWith("/NextDocument")) return this.#sendPage(job, response);
    if (request.method !== "DELETE" || !this.#jobs.delete(id)) return void response.writeHead(404).end();
    if (job?.state === "Processing") this.canceled++;
    response.writeHead(200).end();
  }

  #writeStatus(): string {
    const { hidesLatePages, listsJobs, staysProcessing } = this.#model;
    const running = hidesLatePages
      ? undefined
      : [...this.#jobs.values()].find(({ state }) => state === "Processing");
    const isStuck = staysProcessing && this.#jobs.size > 0;
    // The tray is already empty while the last sheet is being scanned.
    const tray = this.sheets > 0 || (running?.left ?? 0) > 1 ? "Loaded" : "Empty";
    const jobs = [...this.#jobs].map(
      ([id, { state }]) =>
        `<scan:JobInfo><pwg:JobUri>/eSCL/ScanJobs/${id}</pwg:JobUri><pwg:JobState>${state}</pwg:JobState></scan:JobInfo>`,
    );
    return `<?xml version="1.0" encoding="UTF-8"?>
<scan:ScannerStatus ${names}><pwg:Version>2.63</pwg:Version>
<pwg:State>${this.trouble === "busy" || running || isStuck ? "Processing" : "Idle"}</pwg:State>
<scan:AdfState>ScannerAdf${this.trouble === "jam" ? "Jam" : isStuck ? "Processing" : tray}</scan:AdfState>
${listsJobs ? `<scan:Jobs>${jobs.join("")}</scan:Jobs>` : ""}
</scan:ScannerStatus>`;
  }

  async #begin(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const order = await textOf(request);
    this.orders.push(order);
    const isFeeder = /InputSource>Feeder</.test(order);
    if (this.#model.needsLocalhost && request.headers.host !== "localhost")
      return void response.writeHead(403).end();
    if (this.trouble === "busy") return void response.writeHead(503).end();
    if (isFeeder && this.sheets === 0) return void response.writeHead(409).end();
    const sides = isFeeder ? this.sheets * (/Duplex>true</.test(order) ? 2 : 1) : 1;
    if (isFeeder) this.sheets = 0;
    const id = `job-${this.orders.length}`;
    this.#jobs.set(id, { left: sides, given: 0, state: "Processing" });
    response.writeHead(201, { location: `${this.#model.origin ?? ""}/eSCL/ScanJobs/${id}` }).end();
  }

  async #sendPage(job: ScanJob | undefined, response: ServerResponse): Promise<void> {
    if (job && job.given === this.stopsAfter?.pages) {
      job.state = this.stopsAfter.cause === "jam" ? "Aborted" : "Canceled";
      if (this.stopsAfter.cause === "jam") this.trouble = "jam";
    }
    if (job?.state !== "Processing") return void response.writeHead(404).end();
    const late = this.latePages[job.given + 1]?.shift();
    if (late !== undefined) return void response.writeHead(late).end();
    if (this.pageMs > 0) await systemClock.sleep(this.pageMs);
    if (job.given >= this.breaksAfter) return void response.destroy();
    if (--job.left === 0) job.state = "Completed";
    response.writeHead(200, { "content-type": "image/jpeg" }).end(this.#page(++job.given));
  }
}

/** Starts the scanner. `page` is the JPEG returned for every page. By default the scanner lists its jobs. */
export async function startEsclScanner(
  page: (number: number) => Uint8Array,
  model: ScannerModel = { listsJobs: true },
): Promise<EsclScannerFake> {
  const scanner = new SimulatedScanner(page, model);
  const server = createServer((request, response) => void scanner.answer(request, response)).listen(
    0,
    "127.0.0.1",
  );
  await once(server, "listening");
  return Object.assign(scanner, {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/eSCL`,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      server.close();
      await once(server, "close");
    },
  });
}

async function textOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of request as AsyncIterable<Buffer>) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}
