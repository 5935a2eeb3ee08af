// Get-Printer-Attributes and Identify-Printer; and the list of queues, as clients of CUPS ask a print server (ChromeOS, `lp -h`,
// BrowsePoll).
import { type Answer, ok, say, unsupportedOf } from "../answer.ts";
import { group, numberOf, textOf, textsOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import { baseOf } from "../job-attributes.ts";
import { type Group, tags } from "../../../ipp-protocol/message.ts";
import { offerOf } from "../queue-offer.ts";
import { abilities } from "../printer/abilities.ts";
import { identity, identityOf } from "../printer/identity.ts";
import type { PrinterAttribute, PrinterSubject } from "../printer/line.ts";
import { notify } from "../printer/notify.ts";
import { raster } from "../printer/raster.ts";
import { state } from "../printer/state.ts";
import { templates } from "../printer/templates.ts";
import { personalName, type Queue } from "../../../domain/printing.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { selectAttributes } from "../requested-attributes.ts";
import { trustsNamesFrom } from "../caller.ts";
import { queuePath } from "../target.ts";
import { formatOf } from "./format.ts";

/** Attributes of a queue as IPP's Printer object, one line of data for each (RFC 8011 §5.4, PWG 5100.1, .7, .11, .13, .14). */
const printerAttributes: readonly PrinterAttribute[] = [
  ...identity,
  ...state,
  ...abilities,
  ...notify,
  ...raster,
  ...templates,
];

/** Get-Printer-Attributes: describes a queue; refuses a `document-format` that it does not take. */
export function getPrinterAttributes(call: Call, context: IppContext): Answer {
  const { queue } = call;
  if (queue === undefined) return say(statuses.badRequest, "There is no printer-uri.");
  const offer = offerOf(queue, context.service);
  const format = formatOf(textOf(call.operation, "document-format"));
  if (format !== undefined && !offer.formats.some((each) => each.toLowerCase() === format)) {
    return unsupportedOf(
      statuses.documentFormatNotSupported,
      call.operation,
      "document-format",
      "This queue does not take that format.",
    );
  }
  return ok(printerGroup(call, context, queue));
}

/** CUPS-Get-Default: describes the default queue. */
export function getDefaultPrinter(call: Call, context: IppContext): Answer {
  const queue = context.service.query({ name: "default-queue" });
  return queue === undefined
    ? say(statuses.notFound, "No queue is the default.")
    : ok(printerGroup(call, context, queue));
}

/** CUPS-Get-Printers: lists the queues. By `printer-type` classes, faxes and the like are asked for, too: there are none. */
export async function getPrinters(call: Call, context: IppContext): Promise<Answer> {
  const [type = 0, mask = 0] = ["printer-type", "printer-type-mask"].map((name) =>
    numberOf(call.operation, name),
  );
  const queues = (type & mask) === 0 ? context.service.query({ name: "queues" }) : [];
  const told: Group[] = [];
  for (const queue of queues.slice(0, numberOf(call.operation, "limit"))) {
    told.push(printerGroup(call, context, queue));
    await context.clock.sleep(0); // all of three hundred queues is half a second's work: others are answered between them
  }
  return ok(...told);
}

function printerGroup(call: Call, context: IppContext, queue: Queue): Group {
  let counted: ReturnType<PrinterSubject["jobs"]> | undefined;
  const subject: PrinterSubject = {
    offer: offerOf(queue, context.service),
    name: nameFor(call, queue),
    uuid: identityOf(context.identity, queue.name, call.token),
    language: call.language,
    version: context.version,
    now: context.clock.now(),
    changes: context.queueEvents.changes(queue.name),
    uris: urisOf(call, context, queue),
    web: webOf(call, context),
    reprints: context.service.reprints,
    conditions: context.service.conditions(queue),
    jobs: () => (counted ??= context.jobsOf(queue.name)),
  };
  return group(tags.printer, selectAttributes(call.operation, ["all"], printerAttributes, subject));
}

const nameFor = ({ token, proven }: Call, { name }: Queue): string =>
  token === undefined || proven === undefined ? name : personalName(name, proven.login);

/** The one the client came by first, with its personal part; then the other scheme on the same host. */
function urisOf(call: Call, context: IppContext, queue: Queue): PrinterSubject["uris"] {
  const path = queuePath(queue.name, call.token);
  const asks = queue.leastStrength === "proven" && !trustsNamesFrom(queue, call.connection.address);
  const authentication = (secure: boolean) => (secure && asks ? "basic" : "requesting-user-name");
  const own = {
    uri: baseOf(call) + path,
    secure: call.connection.secure,
    authentication: authentication(call.connection.secure),
  } as const;
  const sibling = context.sibling();
  if (sibling === undefined) return [own];
  const secure = sibling.scheme === "ipps";
  return [
    own,
    {
      uri: `${sibling.scheme}://${hostOf(call)}:${sibling.port}${path}`,
      secure,
      authentication: authentication(secure),
    },
  ];
}

function webOf(call: Call, context: IppContext): string | undefined {
  const web = context.web();
  return web && `${web.scheme}://${hostOf(call)}:${web.port}/`;
}

/** Host as the client wrote it, without the port. */
const hostOf = (call: Call): string => call.connection.authority.replace(/:\d+$/, "");

/** Identify-Printer: has the box show itself; `display` is the only action. */
export function identifyPrinter(call: Call, context: IppContext): Answer {
  if (call.queue === undefined) return say(statuses.badRequest, "There is no printer-uri.");
  const actions = textsOf(call.operation, "identify-actions");
  if (actions.some((action) => action !== "display")) {
    return unsupportedOf(
      statuses.attributesOrValuesNotSupported,
      call.operation,
      "identify-actions",
      "The box can only show itself on its display.",
    );
  }
  context.service.identify(call.queue);
  return ok();
}
