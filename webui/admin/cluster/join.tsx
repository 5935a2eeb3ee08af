// Joins this box to a cluster, by a token that is pasted here.
import { Textarea } from "@mantine/core";
import { useState } from "react";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";
import type { ActProps } from "./act.ts";
import { Telling } from "./act-explanation.tsx";

/** Also out of the command that was shown beside it, and from a mail that broke the line. */
const tokenIn = (text: string): string =>
  /quoin1\.[\s\S]*/.exec(text)?.[0].replaceAll(/\s/g, "") ?? text.trim();

export function Join({ back, restarts }: ActProps) {
  const { say } = useWords();
  const [text, setText] = useState("");
  const doing = useAct(
    () => ask("POST /api/v1/cluster/membership", { body: { token: tokenIn(text) } }),
    ({ startedAt }) => restarts({ act: "join", since: startedAt }),
  );
  return (
    <Telling
      what={[say("boxes.join.what"), say("boxes.join.what.own"), say("boxes.join.what.role")]}
      needs={[say("boxes.join.needs.new"), say("boxes.join.needs.token"), say("boxes.join.needs.line")]}
      takes={say("boxes.join.takes")}
      act={say("boxes.join.act")}
      back={back}
      doing={doing}
      ready={text.trim() !== ""}
    >
      <Textarea
        label={say("boxes.join.token")}
        description={say("boxes.join.token.hint")}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
        autosize
        minRows={3}
        maxRows={8}
        autoComplete="off"
        spellCheck={false}
        styles={{ input: { fontFamily: "var(--mantine-font-family-monospace)", wordBreak: "break-all" } }}
      />
    </Telling>
  );
}
