// The establishment's networks, with what each allows.
import { Anchor, Box, Button } from "@mantine/core";
import { IconBan, IconDeviceDesktop, IconLock, IconWifi, IconWorld } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { NetworksView } from "#features/network/routes/place-networks.ts";
import { useApiAction } from "#shared/actions.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { setAnswer, useApi } from "#shared/queries.ts";
import { withoutImpliedLogins } from "#words/choices.ts";
import { Aside, AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { TextareaField } from "../parts/inputs/textarea-field.tsx";
import { splitList } from "../parts/lists/split-list.ts";
import { undoOf } from "../parts/undo.ts";
import { WordChoice } from "../who-may-what/word-choice.tsx";
import classes from "./reach.module.css";

type Network = NetworksView["named"][number];
type Access = Network["allows"];

const accesses: readonly Access[] = ["console", "print", "portal", "nothing"];
const icons = { console: IconLock, print: IconDeviceDesktop, portal: IconWifi, nothing: IconBan };

export function NetworksCard() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/establishment/networks");
  const addButton = data && (
    <AsideButton variant="subtle" label={say("networks.add")}>
      {(close) => <NetworkForm view={data} close={close} />}
    </AsideButton>
  );
  return (
    <Section
      id="networks"
      title={say("networks.title")}
      beside={say("networks.hint")}
      aside={addButton}
      isBare
    >
      {data && <NetworkRows view={data} />}
      {!data && <Pending error={error} height={96} />}
    </Section>
  );
}

/** Saves a change to the networks of `view`, unless somebody has changed them since, and offers an undo. */
function useSaveNetworks({ version, ...shown }: NetworksView, onSaved?: () => void) {
  const { say } = useWords();
  const client = useQueryClient();
  const networks = withoutImpliedLogins(shown);
  return useApiAction(
    "PUT /api/v1/establishment",
    (change: Partial<typeof networks>) => ({ body: { networks: { ...networks, ...change }, version } }),
    {
      refetch: "awaited",
      onSuccess: (saved) => {
        setAnswer(client, "GET /api/v1/establishment", saved);
        onSaved?.();
      },
      toast: (saved) => ({
        sentence: say("networks.saved"),
        undo: undoOf(saved),
      }),
    },
  );
}

function NetworkRows({ view }: { readonly view: NetworksView }) {
  const { say } = useWords();
  const { named, elsewhere, loginsElsewhere, here } = view;
  const [edited, setEdited] = useState<Network>();
  const close = (): void => setEdited(undefined);
  const save = useSaveNetworks(view);
  const toSave = withoutImpliedLogins(view).named;
  const hereMark = <Hint span>{` · ${say("networks.here")}`}</Hint>;
  const nameAccess = (access: Access): string => say(`networks.allows.${access}`);
  const othersName = say(named.length > 0 ? "networks.internet" : "networks.all");
  return (
    <div>
      {named.map((network, index) => {
        const { name, ranges, allows, shared, logins } = network;
        const Icon = icons[allows];
        return (
          <Box key={name} role="group" aria-label={name} className={classes.network}>
            <Icon size={16} aria-hidden />
            <div className={classes.names}>
              <Anchor component="button" ta="start" onClick={() => setEdited(network)}>
                {name}
              </Anchor>
              {here.name === name && hereMark}
              <Hint lineClamp={2}>
                {logins && `${say("networks.logins")} · `}
                {shared && `${say("networks.shared")} · `}
                {ranges.join(", ")}
              </Hint>
            </div>
            <WordChoice
              among={accesses}
              name={nameAccess}
              value={allows}
              change={(allows) =>
                save.mutate({ named: toSave.map((each, i) => (i === index ? { ...each, allows } : each)) })
              }
            />
          </Box>
        );
      })}
      <Box role="group" aria-label={othersName} className={classes.network}>
        <IconWorld size={16} aria-hidden />
        <div className={classes.names}>
          {othersName}
          {named.length > 0 && here.name === undefined && hereMark}
          <Hint>
            {named.length > 0 && `${say("networks.elsewhere")} · `}
            <WordChoice
              among={[true, false]}
              name={(logins) => say(logins ? "networks.logins" : "networks.logins.no")}
              value={loginsElsewhere}
              change={(chosen) => save.mutate({ loginsElsewhere: chosen })}
            />
          </Hint>
        </div>
        <WordChoice
          among={accesses}
          name={nameAccess}
          value={elsewhere}
          change={(chosen) => save.mutate({ elsewhere: chosen })}
        />
      </Box>
      <ProblemNotice error={save.error} />
      <Aside title={edited?.name ?? ""} close={close}>
        {edited && <NetworkForm view={view} network={edited} close={close} />}
      </Aside>
    </div>
  );
}

interface FormProps {
  readonly view: NetworksView;
  /** Absent for a new network. */
  readonly network?: Network;
  /** What a new network starts with. */
  readonly preset?: Partial<Network>;
  readonly close: () => void;
}

export function NetworkForm({ view, network, preset, close }: FormProps) {
  const { say, labelled, optionsOf } = useWords();
  const [seen] = useState(view);
  const { here } = seen;
  const { named } = withoutImpliedLogins(seen);
  const first: Network = network ?? {
    name: "",
    ranges: [],
    allows: "print",
    shared: false,
    logins: seen.loginsElsewhere,
    ...preset,
  };
  const form = useFields({ ...first, ranges: first.ranges.join("\n") });
  const save = useSaveNetworks(seen, close);
  const typed = { ...form.values, ranges: splitList(form.values.ranges) };
  const index = named.findIndex(({ name }) => name === network?.name);
  return (
    <Form
      record={[network?.name, preset]}
      action={save}
      isReady={typed.name.trim() !== "" && typed.ranges.length > 0}
      onSubmit={() => save.mutate({ named: index < 0 ? [...named, typed] : named.with(index, typed) })}
    >
      <TextField label={say("networks.name")} aria-required {...form.bind("name")} />
      <TextareaField
        label={say("networks.ranges")}
        description={say("networks.ranges.hint", { address: here.address })}
        rows={3}
        aria-required
        {...form.bind("ranges")}
      />
      <NativeSelectField
        data={optionsOf("networks.allows", accesses)}
        label={say("networks.allows")}
        description={say(`networks.allows.${typed.allows}.hint`)}
        {...form.bind("allows")}
      />
      <CheckboxField {...labelled("networks.logins")} {...form.bind("logins")} />
      <CheckboxField {...labelled("networks.shared")} {...form.bind("shared")} />
      <FormFoot label={say("page.save")}>
        {index >= 0 && (
          <Button
            variant="default"
            c="var(--quoin-danger)"
            onClick={() => save.mutate({ named: named.toSpliced(index, 1) })}
          >
            {say("admin.remove")}
          </Button>
        )}
      </FormFoot>
    </Form>
  );
}
