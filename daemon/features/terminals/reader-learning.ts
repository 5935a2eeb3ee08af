// Learns how to convert a card reader's raw output to a card number, from a known card that is tapped twice.
import type { Core } from "#core.ts";
import type { TerminalName } from "#domain/ids.ts";
import type { CardForm } from "#domain/printers/reader-profile.ts";
import type { HandlerAnswer } from "#http/route.ts";
import { cardFormText } from "#words/card-form.ts";
import { type Language, say } from "#words/index.ts";
import type { readerRoutes } from "./routes/readers.ts";
import type { TerminalsContext } from "./service.ts";

/** How long the operator has to find a known card and present it twice. */
const presentTimeoutMs = 60_000;
/**
 * A card reader keeps reporting a card that rests on it. So a repeated read counts as presenting the card a
 * second time only after this delay.
 */
const minRepeatGapMs = 700;

/**
 * Returns a function that says whether a card number is the expected one. If a number was typed, the card
 * number must match it. Otherwise the card must be registered to some user.
 */
function createCardMatcher(
  { accounting, secrets }: Core,
  typedNumber: string | undefined,
): (number: string) => boolean {
  if (typedNumber === undefined)
    return (number) =>
      accounting.query({ name: "user-by-card", indexes: secrets.cardIndexes(number) }) !== undefined;
  const index = secrets.cardIndex(typedNumber);
  return (number) => secrets.cardIndex(number) === index;
}

async function readTwice(
  { terminals, clock }: TerminalsContext,
  terminal: TerminalName,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const first = await terminals.nextText(terminal, signal);
  if (first === undefined) return [];
  const index = clock.monotonic();
  for (;;) {
    const second = await terminals.nextText(terminal, signal);
    if (second === undefined) return [first];
    if (second !== first || clock.monotonic() - index >= minRepeatGapMs) return [first, second];
  }
}

interface LearningRequest {
  /** The number printed on the card. Undefined if the card is already bound to a user. */
  readonly number: string | undefined;
  readonly signal: AbortSignal;
  readonly language: Language;
}

/**
 * Waits for a card at the terminal, and lists the formats that turn the reader's output into the card's
 * number.
 */
export async function learnForms(
  context: TerminalsContext,
  terminal: TerminalName,
  { number, signal, language }: LearningRequest,
): Promise<HandlerAnswer<(typeof readerRoutes)["POST /api/v1/terminals/{terminal}/forms"]>> {
  const texts = await readTwice(
    context,
    terminal,
    AbortSignal.any([signal, context.clock.timeout(presentTimeoutMs)]),
  );
  const [first, second] = texts;
  const buildResult = (
    key: Parameters<typeof say>[1] & `reader.${string}`,
    forms: readonly CardForm[] = [],
  ) => ({
    read: texts.length,
    forms: forms.map((form) => ({ form, sentence: cardFormText(language, form) })),
    sentence: say(language, key),
  });
  if (first === undefined) return buildResult("reader.silent");
  if (second === undefined) return buildResult("reader.once");
  if (first !== second) return buildResult("reader.differs");
  const forms = context.terminals.formsOf(first, createCardMatcher(context, number));
  return buildResult(
    forms.length === 0 ? "reader.no-form" : forms.length === 1 ? "reader.learnt" : "reader.learnt.several",
    forms,
  );
}
