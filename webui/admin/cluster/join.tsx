// Form that joins this box to a cluster with a pasted token, as a new box or as one that was shut out.
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { useWords } from "../../shared/words.tsx";
import { TextareaField } from "../parts/textarea-field.tsx";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";

/**
 * Extracts the token from pasted text, even from the whole join command or from a mail that wrapped the line.
 */
const extractToken = (text: string): string =>
  /quoin1\.[\s\S]*/.exec(text)?.[0].replaceAll(/\s/g, "") ?? text.trim();

export function JoinClusterForm({ back, restarts, returns }: BoxActionProps & { readonly returns?: true }) {
  const { say, labelled } = useWords();
  const form = useFields({ text: "" });
  const { text } = form.values;
  const join = useApiAction(
    "POST /api/v1/cluster/membership",
    () => ({ body: { token: extractToken(text) } }),
    ({ startedAt }) => restarts({ act: "join", since: startedAt }),
  );
  const what = returns
    ? [say("boxes.return.what"), say("boxes.return.what.money")]
    : [say("boxes.join.what"), say("boxes.join.what.own")];
  return (
    <BoxActionForm
      what={[...what, say("boxes.join.what.role")]}
      needs={[
        ...(returns ? [] : [say("boxes.join.needs.new")]),
        say("boxes.join.needs.token"),
        say("boxes.join.needs.line"),
      ]}
      takes={say("boxes.join.takes")}
      act={say("boxes.join.act")}
      back={back}
      doing={join}
      ready={text.trim() !== ""}
    >
      <TextareaField
        {...labelled("boxes.join.token")}
        {...form.bind("text")}
        autosize
        minRows={3}
        maxRows={8}
        autoComplete="off"
        spellCheck={false}
        styles={{ input: { fontFamily: "var(--mantine-font-family-monospace)", wordBreak: "break-all" } }}
      />
    </BoxActionForm>
  );
}
