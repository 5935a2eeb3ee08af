// Parses Windows event 307 ("Document printed") from events saved as XML. Pure.
import { parseTimestamp } from "../../runtime/clock.ts";
import { elementsNamed, readXml, type XmlElement } from "../../runtime/xml.ts";
import { isPageCount, type LoggedPrint, type PrintLog, type SkippedLine } from "./logged-print.ts";

/** Matches the ports created by the redirect script. Jobs sent there are already counted by the box. */
const quoinPortPattern = /^Quoin_/;

/**
 * Parses a Windows event log. Returns one print for each event with id 307 (a document was printed) and skips
 * other events. Each event is parsed separately, so a damaged one does not affect the rest.
 */
export function readEventLog(text: string): PrintLog {
  const events = text
    .split(/(?=<Event[\s>])/)
    .filter((part) => /^<Event[\s>]/.test(part))
    .map((part, i) => readEvent(parseEventXml(part), i + 1));
  return {
    prints: events.filter((each) => "printer" in each),
    skipped: events.filter((each) => "reason" in each),
  };
}

/** Parses one event's XML. Returns undefined if it is truncated. */
function parseEventXml(part: string): XmlElement | undefined {
  const end = part.indexOf("</Event>");
  return end < 0 ? undefined : readXml(`${part.slice(0, end)}</Event>`, { lenient: true });
}

/** Reads an event's Param1 to Param8: job, title, user, computer, printer, port, bytes, pages. */
function readEvent(event: XmlElement | undefined, line: number): LoggedPrint | SkippedLine {
  const id = fieldOf(event, "EventID");
  const time = firstNamed(event, "TimeCreated")?.attributes["SystemTime"]?.slice(0, 40) ?? "";
  const [number, title = "", user = "", , printer = "", port = "", , pages = ""] = Array.from(
    { length: 8 },
    (_, i) => fieldOf(event, `Param${i + 1}`),
  );
  const source = {
    line,
    text: [`EventID ${id}`, time, printer, user].filter((part) => part !== "").join(" · "),
  };
  if (id !== "307") return { ...source, reason: id === "" ? "not-understood" : "other-event" };
  const at = parseTimestamp(time);
  const impressions = Number(pages);
  if (printer === "" || pages === "" || !isPageCount(impressions) || Number.isNaN(at))
    return { ...source, reason: "not-understood" };
  if (quoinPortPattern.test(port)) return { ...source, reason: "through-box" };
  if (impressions === 0) return { ...source, reason: "no-pages" };
  const computer = fieldOf(event, "Computer");
  return {
    ...(computer === "" ? {} : { computer }),
    printer,
    // Strip the domain: DOMAIN\amelie becomes amelie.
    user: user.slice(user.lastIndexOf("\\") + 1),
    title,
    at,
    number: Number(number) || 0,
    impressions,
    source,
  };
}

const firstNamed = (event: XmlElement | undefined, name: string): XmlElement | undefined =>
  event && elementsNamed(event, name).next().value;

const fieldOf = (event: XmlElement | undefined, name: string): string =>
  firstNamed(event, name)?.text.trim() ?? "";
