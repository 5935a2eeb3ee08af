// A copier's state, trials, counters and form. It is a tab of its printer's record, or else a drawer.

import { Box } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { SiteCopier } from "#features/terminals/routes/site-devices.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { PendingPage, StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { controlKeyOf } from "#words/printing/copier-trial.ts";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Slot } from "../parts/frame/slots.tsx";
import { Allowed, UnlessShared } from "../parts/permissions.tsx";
import { CopierCodes } from "./copier-codes.tsx";
import { CopierCounters } from "./copier-counters.tsx";
import { CopierForm } from "./copier-form.tsx";
import { CopierPanel } from "./copier-panel.tsx";
import { CopierTrial } from "./copier-trial.tsx";
import { copiersQuery } from "./queries.ts";

export function describeCopier({ say }: Words, { state }: SiteCopier): { tone: Tone; label: string } {
  if (state === "unknown") return { tone: state, label: say("device.unknown") };
  if (state === "silent") return { tone: "cutoff", label: say("admin.copier.silent") };
  if (state === "alarm") return { tone: "needs", label: say("admin.copier.alarm") };
  if (state === "untried") return { tone: "waiting", label: say("admin.copier.trial.missing") };
  return { tone: state === "none" ? "unknown" : "ready", label: say(`copier.control.${state}`) };
}

export function CopierRecord(props: { readonly copier: SiteCopier; readonly done: () => void }) {
  const words = useWords();
  const { tone, label } = describeCopier(words, props.copier);
  const { data, error } = useQuery(copiersQuery);
  const copier = data?.copiers.find(({ name }) => name === props.copier.name);
  if (!copier) return <PendingPage error={error} />;
  return (
    <Box maw={640}>
      <Box mb="md">
        <StatusBadge tone={tone}>
          {props.copier.state === "locked" ? words.say(controlKeyOf(copier)) : label}
        </StatusBadge>
      </Box>
      <Allowed to="equipment.change">
        <UnlessShared thing={copier}>
          {["counters", "coin-box"].includes(copier.interface) && <CopierTrial copier={copier} />}
          <Allowed to="queues.change">
            {copier.interface === "counters" && <CopierPanel copier={copier} />}
          </Allowed>
          {copier.interface === "codes" && <CopierCodes copier={copier} />}
          {copier.interface !== "none" && <CopierCounters copier={copier} />}
          {/* A trial saves the copier too, which is no conflict. */}
          <ReloadableForm key={JSON.stringify(copier.trial)}>
            <CopierForm copier={copier} done={props.done} />
          </ReloadableForm>
          <Slot name="device-foot" with={{ device: `copiers/${copier.name}` }} />
        </UnlessShared>
      </Allowed>
    </Box>
  );
}
