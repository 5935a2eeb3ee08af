// Reads event 307 of Windows, "Document printed", from events saved as XML. Pure.
import { momentOf } from "../runtime/clock.ts";
import { isPageCount, type LoggedPrint, type PrintLog, type SkippedLine } from "./logged-print.ts";

/** Ports that the redirecting script makes: what goes there is counted by the box that prints it. */
const ownPort = /^Quoin_/;

/** Reads a print from each event 307; the other events are skipped. */
export function readEventLog(text: string): PrintLog {
  const events = text
    .split(/<Event[\s>]/)
    .slice(1)
    .map((event, i) => readEvent(event, i + 1));
  return { prints: events.filter((each) => "printer" in each), skipped: events.filter((each) => "reason" in each) };
}

/** Its fields are numbered: job, title, user, computer, printer, port, bytes, pages. */
function readEvent(event: string, line: number): LoggedPrint | SkippedLine {
  const id = fieldOf(event, "EventID");
  const time = /SystemTime=["']([^"']{1,40})["']/.exec(event)?.[1] ?? "";
  const [number, title = "", user = "", , printer = "", port = "", , pages = ""] = Array.from({ length: 8 }, (_, i) =>
    fieldOf(event, `Param${i + 1}`),
  );
  const source = { line, text: [`EventID ${id}`, time, printer, user].filter((part) => part !== "").join(" · ") };
  if (id !== "307") return { ...source, reason: id === "" ? "not-understood" : "other-event" };
  const at = momentOf(time);
  const impressions = Number(pages);
  if (printer === "" || pages === "" || !isPageCount(impressions) || Number.isNaN(at)) return { ...source, reason: "not-understood" };
  if (ownPort.test(port)) return { ...source, reason: "through-box" };
  if (impressions === 0) return { ...source, reason: "no-pages" };
  const computer = fieldOf(event, "Computer");
  return {
    ...(computer === "" ? {} : { computer }),
    printer,
    // DOMAIN\amelie signs in as amelie.
    user: user.slice(user.lastIndexOf("\\") + 1),
    title,
    at,
    number: Number(number) || 0,
    impressions,
    source,
  };
}

const fieldOf = (event: string, name: string): string =>
  (new RegExp(`<${name}(?:\\s[^<>]*)?>([^<]*)</${name}>`).exec(event)?.[1] ?? "").replaceAll(/&(#x?[\da-f]+|\w+);/gi, unescaped).trim();

const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

function unescaped(whole: string, name: string): string {
  if (!name.startsWith("#")) return entities[name] ?? whole;
  const code = /^#x/i.test(name) ? Number.parseInt(name.slice(2), 16) : Number(name.slice(1));
  return code > 0 && code <= 0x10_ff_ff ? String.fromCodePoint(code) : "";
}
