// Plays the panel of the library's copier as a web page on loopback. Like a real copier, it asks the box by LDAPS
// who somebody is, and copies only for those whom the box admits.
import { createServer, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import type { CopierName, PrinterName, TerminalName } from "#domain/ids.ts";
import { panelBase, panelBindNameOf } from "#domain/printers/copier-panel.ts";
import { minuteMs } from "#domain/time-units.ts";
import { systemClock } from "#runtime/clock.ts";
import type { DemoBox } from "./box.ts";
import { choosePanelWords, drawPanelPage, type LdapAccess, type PanelWords } from "./copier-panel-page.ts";
import { failureReasonOf } from "./failure.ts";
import type { PastBox } from "./past-box.ts";
import { installer } from "./school-setup.ts";
import { listenOnLoopback } from "./sinks.ts";

const copier = {
  name: "copieur-cdi" as CopierName,
  title: "Copieur du CDI",
  address: "simulated:cdi",
  terminal: "cdi" as TerminalName,
  printer: "cdi" as PrinterName,
  interface: "counters",
  profile: "konica-minolta",
} as const;

/** Adds the copier with its counting tried. The trial of its panel is left to the viewer. */
export function addPanelCopier(past: PastBox, at: number): void {
  const by = installer;
  past.must(at, {
    name: "set-terminal",
    by,
    terminal: { name: copier.terminal, printers: [copier.printer] },
  });
  past.must(at, {
    name: "set-copier",
    by,
    copier: { ...copier, box: past.box, trial: { at, made: 3, counted: 3 } },
  });
}

/** Returns the person's name. Throws the box's reason if it refuses them. */
async function askBox(
  box: DemoBox,
  { ldapsPort, secret }: LdapAccess,
  form: URLSearchParams,
  words: PanelWords,
): Promise<string> {
  const { Client, EqualityFilter } = await import("ldapts");
  const ca = await (await fetch(new URL("/trust/quoin.pem", box.ready.http))).text();
  const client = new Client({ url: `ldaps://127.0.0.1:${ldapsPort}`, tlsOptions: { ca } });
  const card = form.get("card");
  try {
    await client.bind(panelBindNameOf(copier.name), secret);
    const filter = new EqualityFilter({
      attribute: card ? "cardNumber" : "uid",
      value: card ?? form.get("login") ?? "",
    });
    const [entry] = (await client.search(panelBase, { filter })).searchEntries;
    if (!entry) throw new Error(words.unknown);
    if (!card) await client.bind(entry.dn, form.get("password") ?? "");
    return String(entry["cn"]);
  } finally {
    await client.unbind();
  }
}

/** Other sites can neither read the page under a name of theirs nor post to it. */
const isOwnRequest = ({ method, headers }: IncomingMessage): boolean =>
  /^127\.0\.0\.1:\d+$/.test(headers.host ?? "") &&
  (method === "GET" || headers.origin === `http://${headers.host}`);

export async function startCopierPanel(box: DemoBox): Promise<{ readonly address: string } & Disposable> {
  let access = await box.call<LdapAccess>(`PUT /copiers/${copier.name}/panel`, {});
  const { token } = await box.call<{ token: string }>(`POST /terminals/${copier.terminal}/screens`, {});
  const kiosk = await box.openKiosk(token);
  let person: string | undefined;
  let touchedAt = 0;
  const press = async (form: URLSearchParams, words: PanelWords): Promise<string> => {
    const secret = form.get("secret");
    if (secret) {
      access = { ldapsPort: Number(form.get("port")), secret: secret.trim() };
      return words.saved;
    }
    if (form.has("leave") || systemClock.monotonic() - touchedAt > minuteMs) person = undefined;
    if (form.has("card") || form.has("login")) {
      person = undefined;
      person = await askBox(box, access, form, words);
    } else if (form.has("copy") && person)
      await box.call("POST /kiosk/copies", { function: "copy", pages: 1 }, kiosk);
    else return "";
    touchedAt = systemClock.monotonic();
    return form.has("copy") ? words.copied : "";
  };
  const server = createServer(async (request, response) => {
    if (!isOwnRequest(request)) return void response.writeHead(403).end();
    const words = choosePanelWords(request.headers["accept-language"]);
    const notice = await text(request)
      .then((body) => press(new URLSearchParams(body), words))
      .catch((error: unknown) => `${words.refused} ${failureReasonOf(error).replace(/ Code: 0x\w+/, "")}`);
    response
      .writeHead(200, { "content-type": "text/html; charset=utf-8" })
      .end(drawPanelPage(words, { title: copier.title, person, notice, access }));
  });
  return {
    address: `http://127.0.0.1:${await listenOnLoopback(server)}/`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
