// Form for a copier: its location, and how it is counted. The maker's profile is proposed by the machine itself.
import { Button, Checkbox, Group, NativeSelect, Stack, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { CopierView } from "../../../daemon/features/copiers/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked, terminalsAsked } from "../parts/queries.ts";
import { copiersAsked } from "./queries.ts";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { NameInput } from "../parts/name-input.tsx";
import { Remove } from "../parts/remove.tsx";

export interface CopierProfile {
  readonly interface: CopierView["interface"];
  readonly name: string;
  readonly title: string;
  readonly brands: readonly string[];
  readonly proof: CopierView["proof"];
}

interface Props {
  readonly copier?: CopierView;
  readonly profiles: readonly CopierProfile[];
  readonly done: (name: string) => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

const ways = ["counters", "coin-box", "codes", "none"] as const;
type Draft = Record<"address" | "terminal" | "printer" | "profile" | "module" | "box", string> & {
  readonly interface: CopierView["interface"];
  readonly ignoreScans: boolean;
};

const draftOf = ({
  address = "",
  terminal = "",
  printer = "",
  profile = "",
  module = "",
  box = "",
  interface: way = "counters",
  ignoreScans = false,
}: Partial<CopierView> = {}): Draft => ({
  address,
  terminal,
  printer,
  profile,
  module,
  box,
  interface: way,
  ignoreScans,
});

/** A draft without a box leaves it to the one that saves. */
const bodyOf = ({ box, ...draft }: Draft) => (box === "" ? draft : { ...draft, box });

const proposalFor = ({ address }: Draft) => ask("POST /api/v1/copiers/proposal", { body: { address } });

export function CopierForm({ copier, profiles, done, anew }: Props) {
  const { say } = useWords();
  const [name, setName] = useState(copier?.name ?? "");
  const [draft, setDraft] = useState(draftOf(copier));
  const put = (part: Partial<Draft>): void => setDraft((before) => ({ ...before, ...part }));
  const [version] = useState(copier?.version ?? 0);
  const { mutate, error, isPending } = useAct(
    async (seen: number) => {
      const profile =
        draft.interface === "counters" && draft.profile === ""
          ? (await proposalFor(draft)).profile
          : draft.profile;
      return ask("PUT /api/v1/copiers/{copier}", {
        params: { copier: name },
        body: { ...bodyOf(draft), profile, version: seen },
      });
    },
    () => done(name),
  );
  const theirs = draftOf(copier);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        {!copier && <NameInput value={name} change={setName} hint={say("admin.terminal.name.hint")} />}
        <Place draft={draft} put={put} />
        <Counting draft={draft} put={put} profiles={profiles} />
        {copier && draft.interface === "counters" && (
          <Checkbox
            label={say("admin.copier.ignore-scans")}
            description={say("admin.copier.ignore-scans.hint")}
            checked={draft.ignoreScans}
            onChange={(event) => put({ ignoreScans: event.currentTarget.checked })}
          />
        )}
        <ToldOrConflict
          error={error}
          fields={(["address", "terminal", "printer", "profile", "module"] as const).map((field) => ({
            label: say(field === "printer" ? "admin.copier.machine" : `admin.copier.${field}`),
            mine: draft[field],
            theirs: theirs[field],
          }))}
          keep={() => copier && mutate(copier.version)}
          take={() => anew?.()}
        />
        <Group>
          <Button type="submit" loading={isPending} disabled={draft.address.trim() === ""}>
            {say(copier ? "page.save" : "admin.copiers.add")}
          </Button>
          {copier && <RemoveCopier copier={copier} done={() => done(name)} />}
        </Group>
      </Stack>
    </form>
  );
}

interface PartProps {
  readonly draft: Draft;
  readonly put: (part: Partial<Draft>) => void;
}

/** Host in a printer's address, where the copier is the same machine. */
const hostOf = (uri: string): string =>
  URL.canParse(uri) ? new URL(uri.replace(/^[a-z]+:/, "http:")).hostname : "";

function Place({ draft, put }: PartProps) {
  const { say, printerName } = useWords();
  const { data: printers = [] } = useQuery(printersAsked);
  const { data: terminals = [] } = useQuery(terminalsAsked);
  const { data: { boxes = [] } = {} } = useQuery(copiersAsked);
  const box = draft.box || (boxes.find(({ here }) => here)?.id ?? "");
  // The copier's box has left the cluster.
  const isLost = boxes.length > 0 && !boxes.some(({ id }) => id === box);
  return (
    <>
      <NativeSelect
        label={say("admin.copier.machine")}
        description={say("admin.copier.machine.hint")}
        data={[
          { value: "", label: say("admin.copier.machine.none") },
          ...printers.map((one) => ({ value: one.name, label: printerName(one.name) })),
        ]}
        value={draft.printer}
        onChange={({ currentTarget: { value } }) => {
          const host = hostOf(printers.find(({ name }) => name === value)?.uri ?? "");
          const beside = terminals.find((terminal) => terminal.printers.includes(value))?.name;
          put({
            printer: value,
            ...(host === "" ? {} : { address: host }),
            ...defined({ terminal: beside }),
          });
        }}
      />
      <TextInput
        label={say("admin.copier.address")}
        value={draft.address}
        onChange={(event) => put({ address: event.currentTarget.value })}
        spellCheck={false}
        required
      />
      <NativeSelect
        label={say("admin.copier.terminal")}
        data={[{ value: "", label: say("admin.copier.terminal.none") }, ...terminals.map(({ name }) => name)]}
        value={draft.terminal}
        onChange={({ currentTarget: { value } }) => put({ terminal: value })}
      />
      {(boxes.length > 1 || isLost) && (
        <NativeSelect
          label={say("admin.copier.box")}
          description={say("admin.copier.box.hint")}
          data={[
            ...(isLost ? [{ value: box, label: "—" }] : []),
            ...boxes.map(({ id, name }) => ({ value: id, label: name })),
          ]}
          value={box}
          onChange={({ currentTarget: { value } }) => put({ box: value })}
        />
      )}
    </>
  );
}

function Counting({ draft, put, profiles }: PartProps & Pick<Props, "profiles">) {
  const { say } = useWords();
  const fitting = profiles.filter((profile) => profile.interface === draft.interface);
  const proof = fitting.find(({ name }) => name === draft.profile)?.proof;
  const propose = useAct(
    () => proposalFor(draft),
    ({ profile }) => put({ profile }),
  );
  return (
    <>
      <NativeSelect
        label={say("admin.copier.interface")}
        data={ways.map((way) => ({ value: way, label: say(`admin.copier.interface.${way}`) }))}
        value={draft.interface}
        onChange={({ currentTarget: { value } }) =>
          put({
            interface: value as Draft["interface"],
            profile:
              value === "counters" ? "" : (profiles.find((each) => each.interface === value)?.name ?? ""),
          })
        }
      />
      {draft.interface === "coin-box" && (
        <TextInput
          label={say("admin.copier.module")}
          placeholder="192.168.1.50"
          value={draft.module}
          onChange={(event) => put({ module: event.currentTarget.value })}
          spellCheck={false}
          required
        />
      )}
      {fitting.length > 0 && (
        <Group align="flex-end" gap="xs">
          <NativeSelect
            label={say("admin.copier.profile")}
            description={proof && say("admin.copier.profile.proof", { proof: say(`copier.proof.${proof}`) })}
            data={[
              ...(draft.interface === "counters"
                ? [{ value: "", label: say("admin.copier.profile.found") }]
                : []),
              ...fitting.map((profile) => ({
                value: profile.name,
                label: [profile.title, ...profile.brands].join(", "),
              })),
            ]}
            value={draft.profile}
            onChange={({ currentTarget: { value } }) => put({ profile: value })}
            flex={1}
          />
          {draft.interface === "counters" && (
            <Button
              variant="default"
              loading={propose.isPending}
              disabled={draft.address === ""}
              onClick={() => propose.mutate()}
            >
              {say("admin.copier.propose")}
            </Button>
          )}
        </Group>
      )}
      <ProblemNotice error={propose.error} />
    </>
  );
}

function RemoveCopier({ copier, done }: { readonly copier: CopierView; readonly done: () => void }) {
  const { say } = useWords();
  const params = { copier: copier.name };
  const { title = "", price = "" } = copier;
  return (
    <Remove
      act={() => ask("DELETE /api/v1/copiers/{copier}", { params })}
      back={() =>
        ask("PUT /api/v1/copiers/{copier}", { params, body: { title, price, ...bodyOf(draftOf(copier)) } })
      }
      sentence={say("admin.copier.removed", { name: copier.name })}
      done={done}
    />
  );
}
