// Paper and finishing of a waiting job: the trays, paper types, finishes and other options that its printers
// have.
import { Button, SimpleGrid } from "@mantine/core";
import { IconChevronDown, IconChevronUp } from "@tabler/icons-react";
import { useState } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { OptionChoiceView } from "#features/printers/routes/print-options.ts";
import { OptionSelect } from "#shared/forms/option-select.tsx";
import { useWords } from "#shared/languages/words.tsx";

export type OptionValues = Partial<Record<OptionChoiceView["name"], string>>;

const isStapleOrPunch = ({ name }: OptionChoiceView): boolean => name === "staple" || name === "punch";

/**
 * Says whether the user can choose where staples or punched holes go. If not, stapling and punching are
 * offered together in one list of finishing choices.
 */
export const hasFinishPositions = (job: MyJobView): boolean =>
  job.options.some((choice) => isStapleOrPunch(choice) && choice.values.some((value) => value.includes("-")));

interface Props {
  readonly job: MyJobView;
  readonly onChange: (values: OptionValues) => void;
}

/**
 * Collapsible list of print options. It starts open if an option is set, so that the user never pays for one
 * unawares.
 */
export function PrintOptions({ job, onChange }: Props) {
  const { say } = useWords();
  const choices = job.options.filter((choice) => hasFinishPositions(job) || !isStapleOrPunch(choice));
  const [isOpen, setOpen] = useState(choices.some(({ value, values }) => value !== values[0]));
  if (choices.length === 0) return null;
  const Chevron = isOpen ? IconChevronUp : IconChevronDown;
  return (
    <>
      <Button
        variant="light"
        justify="space-between"
        rightSection={<Chevron aria-hidden />}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {say("option.title")}
      </Button>
      {isOpen && (
        <SimpleGrid cols={{ base: 1, xs: 2 }}>
          {choices.map((choice) => (
            <OptionSelect
              key={choice.name}
              choice={choice}
              onChange={(value) => onChange({ [choice.name]: value })}
            />
          ))}
        </SimpleGrid>
      )}
    </>
  );
}
