// The error for a wrong command line.
import { type Key, type Language, say, type Values } from "#words/index.ts";

/** An invalid command line, reported in one sentence with exit code 2. */
export class UsageError extends Error {
  override readonly name = "Usage";
  /** Translated when it is reported, so that a parser need not know the language. */
  readonly sentence: (language: Language) => string;

  constructor(sentence: string | UsageError["sentence"]) {
    super();
    this.sentence = typeof sentence === "string" ? () => sentence : sentence;
  }
}

export const usageError = <K extends Key>(key: K, ...values: Values<K>): UsageError =>
  new UsageError((language) => say(language, key, ...values));
