// Form for a copier: where it is and how its pages are counted. The box queries the machine to suggest a
// manufacturer profile.
import { Group } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { CopierView } from "#features/copiers/routes.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { FormFoot, TextField } from "#shared/forms/form.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { VersionedForm } from "../parts/conflict.tsx";
import { NameInput } from "../parts/inputs/name-input.tsx";
import { useIsInReach } from "../parts/permissions.tsx";
import { placesQuery, terminalsQuery, usePrinters } from "../parts/queries.ts";
import { RemoveButton } from "../parts/remove.tsx";
import { copiersQuery } from "./queries.ts";

interface Props {
  readonly copier?: CopierView;
  readonly done: (name: string) => void;
}

const copierInterfaces = ["counters", "coin-box", "codes", "none"] as const;
type Draft = Record<"address" | "terminal" | "printer" | "profile" | "module" | "box", string> & {
  readonly interface: CopierView["interface"];
  readonly ignoreScans: boolean;
  readonly sitePaysRunOn: boolean;
};

type CopierValues = Draft & { readonly name: string };

const toDraft = ({
  address = "",
  terminal = "",
  printer = "",
  profile = "",
  module = "",
  box = "",
  interface: copierInterface = "counters",
  ignoreScans = false,
  sitePaysRunOn = false,
}: Partial<CopierView> = {}): Draft => ({
  address,
  terminal,
  printer,
  profile,
  module,
  box,
  interface: copierInterface,
  ignoreScans,
  sitePaysRunOn,
});

/** If no box is chosen, omit the field: the copier is then assigned to the box that handles the request. */
const toRequestBody = <Values extends Draft>({ box, ...draft }: Values) =>
  box === "" ? draft : { ...draft, box };

const fetchProposal = ({ address }: Draft) => callApi("POST /api/v1/copiers/proposal", { body: { address } });

export function CopierForm({ copier, done }: Props) {
  const { say, labelled } = useWords();
  const form = useFields<CopierValues>({
    name: copier?.name ?? "",
    ...toDraft(copier),
  });
  const { name, ...draft } = form.values;
  const save = useAction(
    async (version: number) => {
      const profile =
        draft.interface === "counters" && draft.profile === ""
          ? (await fetchProposal(draft)).profile
          : draft.profile;
      return callApi("PUT /api/v1/copiers/{copier}", {
        params: { copier: name },
        body: { ...toRequestBody(draft), profile, version },
      });
    },
    () => done(name),
  );
  const theirs = toDraft(copier);
  return (
    <VersionedForm
      action={save}
      isReady={draft.address.trim() !== ""}
      stored={copier}
      compared={(["address", "terminal", "printer", "profile", "module"] as const).map((field) => ({
        label: say(field === "printer" ? "admin.copier.machine" : `admin.copier.${field}`),
        mine: draft[field],
        theirs: theirs[field],
      }))}
    >
      {!copier && <NameInput {...form.bind("name")} hint={say("admin.terminal.name.hint")} />}
      <LocationFields form={form} />
      <CountingFields form={form} />
      {copier && draft.interface === "counters" && (
        <CheckboxField {...labelled("admin.copier.ignore-scans")} {...form.bind("ignoreScans")} />
      )}
      {draft.interface === "coin-box" && (
        <CheckboxField {...labelled("admin.copier.site-pays-run-on")} {...form.bind("sitePaysRunOn")} />
      )}
      <FormFoot label={say(copier ? "page.save" : "admin.copiers.add")}>
        {copier && <RemoveCopierButton copier={copier} done={() => done(name)} />}
      </FormFoot>
    </VersionedForm>
  );
}

interface PartProps {
  readonly form: Fields<CopierValues>;
}

/** Returns the host of a printer's URI, used as the copier's address when both are the same machine. A folder has none. */
export const hostOf = (uri: string): string =>
  /^[a-z]+:\/\/[^/]/.test(uri) && URL.canParse(uri) ? new URL(uri.replace(/^[a-z]+:/, "http:")).hostname : "";

function LocationFields({ form }: PartProps) {
  const { say, printerName, labelled } = useWords();
  const printers = usePrinters();
  const { data: terminals = [] } = useQuery(terminalsQuery);
  const { data: { boxes = [] } = {} } = useQuery(copiersQuery);
  const isInReach = useIsInReach();
  const { data: places = [] } = useQuery(placesQuery);
  /** Returns the values for a copier at this terminal, which takes it to the terminal's box. */
  const atTerminal = (terminal: string | undefined) =>
    defined({
      terminal,
      box: places.find((place) => terminal && place.terminal?.name === terminal)?.terminal?.box,
    });
  const box =
    form.values.box || (atTerminal(form.values.terminal).box ?? boxes.find(({ here }) => here)?.id ?? "");
  // True if the box that this copier is assigned to has left the cluster.
  const isBoxGone = boxes.length > 0 && !boxes.some(({ id }) => id === box);
  return (
    <>
      <LongSelect
        isOptional
        {...labelled("admin.copier.machine")}
        data={[
          { value: "", label: say("admin.copier.machine.none") },
          ...printers
            .filter(isInReach)
            .map((printer) => ({ value: printer.name, label: printerName(printer.name) })),
        ]}
        value={form.values.printer}
        change={(value) => {
          const host = hostOf(printers.find(({ name }) => name === value)?.uri ?? "");
          const terminalName = terminals.find(
            (terminal) => !terminal.shared && terminal.printers.includes(value),
          )?.name;
          form.setValues({
            printer: value,
            name: form.values.name || value,
            ...(host === "" ? {} : { address: host }),
            ...atTerminal(terminalName),
          });
        }}
      />
      <TextField label={say("admin.copier.address")} {...form.bind("address")} spellCheck={false} required />
      <LongSelect
        isOptional
        label={say("admin.copier.terminal")}
        data={[
          { value: "", label: say("admin.copier.terminal.none") },
          ...terminals.filter(({ shared }) => !shared).map(({ name }) => ({ value: name, label: name })),
        ]}
        {...form.bind("terminal")}
        change={(terminal) => form.setValues(atTerminal(terminal))}
      />
      {(boxes.length > 1 || isBoxGone) && (
        <NativeSelectField
          {...labelled("admin.copier.box")}
          data={[
            ...(isBoxGone ? [{ value: box, label: "—" }] : []),
            ...boxes.map(({ id, name }) => ({ value: id, label: name })),
          ]}
          value={box}
          change={form.set("box")}
        />
      )}
    </>
  );
}

function CountingFields({ form }: PartProps) {
  const { data: { profiles = [] } = {} } = useQuery(copiersQuery);
  const { say, optionsOf } = useWords();
  const draft = form.values;
  const matchingProfiles = profiles.filter((profile) => profile.interface === draft.interface);
  const proof = matchingProfiles.find(({ name }) => name === draft.profile)?.proof;
  const propose = useAction(
    () => fetchProposal(draft),
    ({ profile }) => form.setValues({ profile }),
  );
  return (
    <>
      <NativeSelectField
        label={say("admin.copier.interface")}
        data={optionsOf("admin.copier.interface", copierInterfaces)}
        value={draft.interface}
        change={(value) =>
          form.setValues({
            interface: value,
            profile:
              value === "counters" ? "" : (profiles.find((each) => each.interface === value)?.name ?? ""),
          })
        }
      />
      {draft.interface === "coin-box" && (
        <TextField
          label={say("admin.copier.module")}
          placeholder="192.168.1.50"
          {...form.bind("module")}
          spellCheck={false}
          required
        />
      )}
      {matchingProfiles.length > 0 && (
        <Group align="flex-end" gap="xs">
          <NativeSelectField
            label={say("admin.copier.profile")}
            description={proof && say("admin.copier.profile.proof", { proof: say(`copier.proof.${proof}`) })}
            data={[
              ...(draft.interface === "counters"
                ? [{ value: "", label: say("admin.copier.profile.found") }]
                : []),
              ...matchingProfiles.map((profile) => ({
                value: profile.name,
                label: [profile.title, ...profile.brands].join(", "),
              })),
            ]}
            {...form.bind("profile")}
            flex={1}
          />
          {draft.interface === "counters" && (
            <ActionButton action={propose} disabled={draft.address === ""}>
              {say("admin.copier.propose")}
            </ActionButton>
          )}
        </Group>
      )}
      <ProblemNotice error={propose.error} />
    </>
  );
}

function RemoveCopierButton({ copier, done }: { readonly copier: CopierView; readonly done: () => void }) {
  const { say } = useWords();
  const params = { copier: copier.name };
  return (
    <RemoveButton
      route="DELETE /api/v1/copiers/{copier}"
      input={{ params }}
      subject={copier.name}
      sentence={say("admin.copier.removed", { name: copier.name })}
      done={done}
    />
  );
}
