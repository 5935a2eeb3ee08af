// Plays an IPP printer's part of one failed print on loopback. A request that changes something gets the next
// recorded answer to its operation. A question gets the answer that held as long after the last such request.
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { finished } from "node:stream/promises";
import type {
  FailedPrint,
  RecordedAttributes,
  RecordedMessage,
  Step,
} from "#features/recordings/file-format.ts";
import { group, groupOf, textOf, textsOf } from "#ipp-protocol/build.ts";
import { encode, MessageReader } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import type { Clock } from "#runtime/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { toAttributes } from "./played-device.ts";

type IppStep = Step & { readonly request: RecordedMessage };

const questions: readonly number[] = [
  operations.getPrinterAttributes,
  operations.getJobAttributes,
  operations.getJobs,
];
const documentOperations: readonly number[] = [operations.printJob, operations.sendDocument];

const isQuestion = ({ code }: Pick<Message, "code">): boolean => questions.includes(code);

const toMessage = ({ version, code, groups }: RecordedMessage, requestId = 1): Message => ({
  version,
  code,
  requestId,
  groups: groups.map(({ tag, attributes }) => group(tag, toAttributes(attributes))),
});

const listRequested = (request: Message): readonly string[] =>
  textsOf(groupOf(request, tags.operation), "requested-attributes");

/** What tells one question from another of the same operation, the weightiest first. */
function measureLikeness(a: Message, b: Message): number {
  const isSame = (name: string): number => {
    const [first, second] = [a, b].map((each) =>
      groupOf(each, tags.operation)?.attributes.find((attribute) => attribute.name === name),
    );
    return Number(first?.values[0]?.value === second?.values[0]?.value);
  };
  const [ofA, ofB] = [listRequested(a), listRequested(b)];
  const overlap = ofA.filter((name) => ofB.includes(name)).length / (new Set([...ofA, ...ofB]).size || 1);
  const sameVersion = Number(String(a.version) === String(b.version));
  return 8 * sameVersion + 4 * overlap + isSame("job-id") + isSame("which-jobs") + isSame("document-format");
}

/** A question that the site's box gave up at once, because the print was stopped, says nothing of the printer. */
const isPlayable = (step: Step): step is IppStep =>
  step.request !== undefined &&
  !(isQuestion(step.request) && step.unanswered === "given-up" && (step.tookMs ?? 0) < 1_000);

class Script {
  readonly #steps: readonly IppStep[];
  readonly #clock: Clock;
  readonly #played = new Map<IppStep, number>();
  /** The latest request that changed something: its place in the recording, and when it was replayed. */
  #reached = { index: -1, at: 0, replayedAt: 0 };

  constructor(steps: readonly IppStep[], clock: Clock) {
    this.#steps = steps;
    this.#clock = clock;
    this.#reached.replayedAt = clock.monotonic();
  }

  /** The last answer is repeated for ever. */
  findNextAct(codes: readonly number[]): IppStep | undefined {
    const acts = this.#steps.filter(({ request }) => codes.includes(request.code));
    return acts.find((step) => (this.#played.get(step) ?? 0) < (step.times ?? 1)) ?? acts.at(-1);
  }

  play(step: IppStep): void {
    this.#played.set(step, (this.#played.get(step) ?? 0) + 1);
    const index = this.#steps.indexOf(step);
    if (!isQuestion(step.request) && index > this.#reached.index)
      this.#reached = { index, at: step.at, replayedAt: this.#clock.monotonic() };
  }

  findAnswer(question: Message): IppStep | undefined {
    const likeness = new Map(
      this.#steps
        .filter(({ request }) => request.code === question.code)
        .map((step) => [step, measureLikeness(question, toMessage(step.request))]),
    );
    const best = Math.max(...likeness.values());
    const alike = [...likeness.keys()].filter((step) => likeness.get(step) === best);
    const { index, at, replayedAt } = this.#reached;
    const now = at + this.#clock.monotonic() - replayedAt;
    const nextAct = this.#steps.findIndex((step, place) => place > index && !isQuestion(step.request));
    const possible = alike.filter((step) => nextAct < 0 || this.#steps.indexOf(step) < nextAct);
    const isOver = (step: IppStep): boolean => this.#played.has(step) || this.#steps.indexOf(step) < index;
    // No answer is passed over, however seldom today's driver asks.
    const next = possible.find((step) => !isOver(step));
    const current = possible.findLast(isOver);
    const hasLasted = (step: IppStep): boolean => step.at <= now || (current?.until ?? current?.at ?? 0) < at;
    return (next && hasLasted(next) ? next : current) ?? next ?? alike[0];
  }
}

export interface PlayedIppPrint extends Disposable {
  readonly uri: string;
  /** Each request that changes something, and each that the file cannot answer. */
  readonly heard: readonly { readonly request: Message; readonly step: IppStep | undefined }[];
}

/** `known` are the printer's attributes, for those that the site's driver did not ask for. */
export async function playIppPrint(
  { steps, order }: Pick<FailedPrint, "steps" | "order">,
  known: RecordedAttributes,
  clock: Clock,
): Promise<PlayedIppPrint> {
  const script = new Script(steps.filter(isPlayable), clock);
  const heard: PlayedIppPrint["heard"][number][] = [];
  const jobNames = new Set<string>();

  const buildAnswer = (request: Message, step: IppStep, answer: RecordedMessage): Message => {
    const asked = listRequested(toMessage(step.request));
    const added = Object.entries(known).filter(
      ([name]) => listRequested(request).includes(name) && !asked.includes(name),
    );
    const groups = answer.groups.map(({ tag, attributes }) => {
      const own = /^own(\d+)$/.exec(String(attributes["job-name"]?.[0]?.[1]))?.[1];
      const jobName = own && [...jobNames][Number(own) - 1];
      const name: RecordedAttributes = jobName ? { "job-name": [[tags.name, jobName]] } : {};
      return {
        tag,
        attributes: { ...(tag === tags.printer && Object.fromEntries(added)), ...attributes, ...name },
      };
    });
    return toMessage({ ...answer, groups }, request.requestId);
  };

  const answer = async (request: Message, step: IppStep, response: ServerResponse): Promise<void> => {
    // A request that the site's box gave up is left open.
    if (step.unanswered === "silent" || step.unanswered === "given-up") return;
    await clock.sleep(step.tookMs ?? 0);
    response.setHeader("content-type", "application/ipp");
    if (step.answer) response.end(encode(buildAnswer(request, step, step.answer)));
    else if (step.httpStatus)
      response.writeHead(step.httpStatus, { "www-authenticate": 'Basic realm="replay"' }).end();
    else if (step.unanswered === "garbled") response.end("This is no IPP message.");
    else response.destroy();
  };

  const serve = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
    const reader = new MessageReader(1024 * 1024, "empty");
    const chunks = incoming.iterator({ destroyOnReturn: false });
    let decoded: ReturnType<MessageReader["push"]>;
    for await (const chunk of chunks) if ((decoded = reader.push(chunk))) break;
    if (!decoded) return void response.destroy();
    const request = decoded.message;
    const jobName = textOf(groupOf(request, tags.operation), "job-name");
    if (jobName) jobNames.add(jobName);
    const step = isQuestion(request) ? script.findAnswer(request) : script.findNextAct([request.code]);
    if (!step || !isQuestion(request)) heard.push({ request, step });
    if (step) script.play(step);
    const isCut = step?.bytes !== undefined && step.bytes < order.bytes;
    if (!isCut) await finished(incoming.resume());
    if (step) return answer(request, step, response);
    response.end(encode({ ...request, code: statuses.operationNotSupported, groups: [] }));
  };

  const server = createServer((incoming, response) => {
    serve(incoming, response).catch(() => response.destroy());
  });
  server.on("checkContinue", (incoming, response) => {
    const step = script.findNextAct(documentOperations);
    if (step && !step.answer && step.bytes === 0) {
      const request = toMessage(step.request);
      heard.push({ request, step });
      script.play(step);
      return void answer(request, step, response);
    }
    response.writeContinue();
    server.emit("request", incoming, response);
  });
  const port = await freePort();
  if (steps.some(({ unanswered }) => unanswered !== "unreachable" && unanswered !== "given-up"))
    await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    uri: `ipp://127.0.0.1:${port}/ipp/print`,
    heard,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
