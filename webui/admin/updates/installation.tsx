// Offers to move a box that has started from a USB stick to an inner disk.
import { Text } from "@mantine/core";
import { useState } from "react";
import type { DiskView, InnerDisk } from "#features/updates/routes/disk.ts";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";

export function InstallationOffer({ disk: { innerDisks = [], installation } }: { readonly disk: DiskView }) {
  const { say, fileSize } = useWords();
  const [wasRunning, setWasRunning] = useState(false);
  if (installation === "running" && !wasRunning) setWasRunning(true);
  if (installation === "running") return <Text role="status">{say("disk.install.running")}</Text>;
  if (innerDisks.length === 0) return wasRunning && <Text role="status">{say("disk.install.done")}</Text>;
  return (
    <>
      <Text role="status">{say(installation ? "disk.install.failed" : "doctor.on-stick")}</Text>
      {innerDisks.map((disk) => {
        const name = `${disk.model ?? say("disk.title")} (${disk.name}, ${fileSize(disk.bytes)})`;
        return (
          <div key={disk.id}>
            <Text fw={600}>{name}</Text>
            <Contents disk={disk} />
            {disk.neededBytes ? (
              <Text>{say("disk.install.small", { size: fileSize(disk.neededBytes) })}</Text>
            ) : (
              <AsideButton label={say("disk.install")} mt="xs">
                <InstallationForm disk={disk} name={name} />
              </AsideButton>
            )}
          </div>
        );
      })}
    </>
  );
}

function Contents({ disk }: { readonly disk: InnerDisk }) {
  const { say, fileSize } = useWords();
  if (disk.partitions.length === 0) return <Text>{say("disk.no-partition")}</Text>;
  const lines = disk.partitions.map(({ system, label, bytes }, i) =>
    [say("disk.partition", { number: i + 1 }), system, label, fileSize(bytes)].filter(Boolean).join(" · "),
  );
  return <SentenceList className="wraps" items={lines} />;
}

function InstallationForm({ disk, name }: { readonly disk: InnerDisk; readonly name: string }) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const install = useApiAction("POST /api/v1/box/disk/{id}/installation", { params: { id: disk.id } });
  return (
    <Form action={install} isReady={typed.trim().toLowerCase() === disk.name}>
      <Text fw={600}>{say("disk.install.erases", { name })}</Text>
      <Contents disk={disk} />
      <Text>{say("disk.install.hint")}</Text>
      <TextField
        label={say("restore.typed", { name: disk.name })}
        data-no-draft
        value={typed}
        change={setTyped}
        isVerbatim
      />
      <FormFoot label={say("disk.install.confirm")} variant="default" c="var(--quoin-danger)" />
    </Form>
  );
}
