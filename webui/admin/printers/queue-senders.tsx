// Choice of who can print to a queue, and of the computers whose users have nothing to confirm.
import { Radio, Stack, TagsInput } from "@mantine/core";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { useWords, type Words } from "../../shared/words.tsx";

type IdentityNeeded = QueueView["least"];
const choices = ["named", "bound", "proven"] as const satisfies readonly IdentityNeeded[];

interface Props {
  readonly least: IdentityNeeded;
  readonly setLeast: (least: IdentityNeeded) => void;
  readonly trusted: string[];
  readonly setTrusted: (trusted: string[]) => void;
}

/** Fields for a queue's least strength and its trusted computers. "none" is offered only while it is the value. */
export function Senders({ least, setLeast, trusted, setTrusted }: Props) {
  const { say } = useWords();
  const all: readonly IdentityNeeded[] = least === "none" ? ["none", ...choices] : choices;
  return (
    <>
      <Radio.Group
        label={say("queue.who")}
        value={least}
        onChange={(value) => setLeast(all.find((each) => each === value) ?? least)}
      >
        <Stack gap="xs" mt={4}>
          {all.map((each) => (
            <Radio
              key={each}
              value={each}
              label={say(`queue.who.${each}`)}
              description={say(`queue.who.${each}.hint`)}
            />
          ))}
        </Stack>
      </Radio.Group>
      <TagsInput
        label={say("queue.trusted")}
        description={say("queue.trusted.hint")}
        placeholder={trusted.length === 0 ? say("queue.trusted.add") : ""}
        value={trusted}
        onChange={setTrusted}
        splitChars={[",", ";", " "]}
        acceptValueOnBlur
        maxTags={64}
        clearable
        clearButtonProps={{ "aria-label": say("admin.clear") }}
      />
    </>
  );
}

/** Says who can print to a queue, and that it also trusts computers where it does. */
export const sendersOf = ({ say }: Words, { least, trustedComputers }: QueueView): string => {
  const who = say(`queue.who.${least}`);
  return trustedComputers.length === 0 ? who : say("queue.trusted.also", { who });
};
