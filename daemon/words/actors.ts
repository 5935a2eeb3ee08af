// Names whoever acted: a person, an API key, a program or a box.
import { keyOfActor, programNames } from "#domain/access/actor.ts";
import { type Language, say } from "./say.ts";

const boxId = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/** An actor as records and answers give it: its stored name, and the person's name where that is known. */
interface Acted {
  readonly by?: string | undefined;
  readonly byName?: string | undefined;
}

function nameProgram(language: Language, by: string): string | undefined {
  const key = keyOfActor(by);
  if (key !== undefined) return say(language, "audit.by.key", { name: key });
  const program = boxId.test(by) ? "box" : programNames.find((each) => each === by);
  return program && say(language, `audit.by.${program}`);
}

/** Names an actor on its own or at the start of a sentence, or else `within` a sentence. */
export function nameActor(language: Language, { by = "", byName = by }: Acted, position?: "within"): string {
  const program = byName === by ? nameProgram(language, by) : undefined;
  if (program === undefined) return byName;
  return position ? program.charAt(0).toLowerCase() + program.slice(1) : program;
}
