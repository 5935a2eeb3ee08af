// The actions on a box that need only a confirmation: what each says and sends, and the form for all of them.
import { useState } from "react";
import { useLocation } from "wouter";
import type { ClusterBoxView, ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { useAction, useToast } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { SettingLink } from "../parts/setting-link.tsx";
import { BoxActionForm, type Explanation } from "./action-form.tsx";
import type { BoxActionProps, PendingRestart } from "./action-props.ts";
import { countVoters, describeFaultTolerance, heldCreditOf } from "./status.ts";

interface ConfirmedAction extends Explanation {
  readonly asksReason?: true;
  /** Resolves to the sentence that reports the success, or to the restart of this box. */
  readonly run: (reason: string) => Promise<string | PendingRestart>;
}

const restartFor =
  (act: PendingRestart["act"]) =>
  ({ startedAt }: { readonly startedAt: number }): PendingRestart => ({ act, since: startedAt });

const actions = {
  begin: ({ say }) => ({
    what: [say("boxes.begin.what"), say("boxes.begin.what.main"), say("boxes.begin.what.cut")],
    needs: [say("boxes.begin.needs.etcd"), say("boxes.begin.needs.address")],
    takes: say("boxes.begin.takes"),
    act: say("boxes.begin.act"),
    run: () => callApi("POST /api/v1/cluster").then(restartFor("begin")),
  }),

  promote: ({ say }, { id, name }, cluster) => ({
    what: [say("boxes.promote.what", { name }), describeFaultTolerance({ say }, countVoters(cluster) + 1)],
    needs: [say("boxes.promote.needs.etcd", { name }), say("boxes.promote.needs.place")],
    takes: say("boxes.promote.takes", { name }),
    act: say("boxes.promote.of", { name }),
    run: async () => {
      await callApi("POST /api/v1/cluster/boxes/{box}/vote", { params: { box: id } });
      return say("boxes.promote.done", { name });
    },
  }),

  demote: ({ say }, { id, name, here }, cluster) => ({
    what: [say("boxes.demote.what", { name }), describeFaultTolerance({ say }, countVoters(cluster) - 1)],
    needs: [say("boxes.demote.needs")],
    takes: say("boxes.demote.takes", { name }),
    act: say("boxes.demote.of", { name }),
    run: async () => {
      const restart = here && (await callApi("GET /api/v1/status").then(restartFor("demote")));
      await callApi("DELETE /api/v1/cluster/boxes/{box}/vote", { params: { box: id } });
      return restart || say("boxes.demote.done", { name });
    },
  }),

  leave: ({ say }, box) => ({
    what: [say("boxes.leave.what"), say("boxes.leave.what.new")],
    needs: [say("boxes.leave.needs")],
    takes: say("boxes.leave.takes"),
    act: say("boxes.leave"),
    confirmedBy: box,
    run: () => callApi("DELETE /api/v1/cluster/membership").then(restartFor("leave")),
  }),

  /** Wipes this box, which cannot tell the others that it leaves. */
  forget: ({ say }, box) => ({
    what: [
      say("boxes.leave.what.new"),
      say("boxes.forget.what"),
      ...(box.undrained ? [say("boxes.forget.what.unsynced", { n: box.undrained })] : []),
    ],
    needs: [say("boxes.forget.needs")],
    takes: say("boxes.leave.takes"),
    act: say("boxes.forget"),
    confirmedBy: box,
    run: () =>
      callApi("DELETE /api/v1/cluster/membership", { query: { forget: true } }).then(restartFor("leave")),
  }),

  /** Makes this box the only voter, for good. */
  recover: ({ say }, box) => ({
    what: [say("boxes.recover.what"), say("boxes.recover.what.lost")],
    needs: [say("boxes.recover.needs")],
    takes: say("boxes.remove.takes"),
    act: say("boxes.recover.act"),
    confirmedBy: box,
    run: () =>
      callApi("POST /api/v1/cluster/takeover", { body: { name: box.name } }).then(restartFor("recover")),
  }),

  /** Lets a halted box print again, and gives up what only its journal holds. */
  resume: ({ say }, box) => ({
    what: [say("boxes.resume.what"), say("boxes.resume.what.lost")],
    needs: [say("boxes.resume.needs")],
    takes: say("boxes.remove.takes"),
    act: say("boxes.resume.act"),
    confirmedBy: box,
    asksReason: true,
    run: async (reason) => {
      await callApi("POST /api/v1/cluster/resumption", { body: { reason } });
      return say("boxes.resume.done", { name: box.name });
    },
  }),

  remove: ({ say, money }, box) => ({
    what: [
      say("boxes.remove.what", { name: box.name }),
      say("boxes.remove.what.jobs"),
      say("boxes.remove.what.money", { amount: money(heldCreditOf(box)) }),
    ],
    needs: [say("boxes.remove.needs")],
    takes: say("boxes.remove.takes"),
    act: say("boxes.remove"),
    confirmedBy: box,
    asksReason: true,
    run: async (reason) => {
      await callApi("DELETE /api/v1/cluster/boxes/{box}", { params: { box: box.id }, query: { reason } });
      return say("boxes.remove.done", { name: box.name });
    },
  }),

  /** Takes back the credit that was set aside for a box which is not expected back soon. */
  free: ({ say, money }, box) => ({
    what: (["what", "risk", "late"] as const).map((part) =>
      say(`boxes.free.${part}`, { name: box.name, amount: money(heldCreditOf(box)) }),
    ),
    needs: [say("boxes.free.needs")],
    takes: say("boxes.free.takes"),
    act: say("boxes.free"),
    asksReason: true,
    run: async (reason) => {
      const request = { params: { box: box.id }, query: { reason } };
      const { freed } = await callApi("DELETE /api/v1/cluster/boxes/{box}/holdings", request);
      return say("boxes.free.done", { name: box.name, amount: money(freed) });
    },
  }),

  /** Lets upgrades proceed without a box that is switched off. */
  "pass-over": ({ say }, { id, name }) => ({
    what: [say("boxes.pass-over.what", { name }), say("boxes.pass-over.what.back", { name })],
    needs: [say("boxes.pass-over.needs")],
    takes: say("boxes.pass-over.takes"),
    act: say("boxes.pass-over"),
    run: async () => {
      await callApi("POST /api/v1/cluster/boxes/{box}/passed-over", { params: { box: id } });
      return say("boxes.pass-over.done", { name });
    },
  }),
} satisfies Record<string, (words: Words, box: ClusterBoxView, cluster: ClusterView) => ConfirmedAction>;

interface Props extends BoxActionProps {
  readonly act: keyof typeof actions;
  readonly box: ClusterBoxView;
}

export function ConfirmedActionForm({ act, box, cluster, back, restarts }: Props) {
  const words = useWords();
  const [, navigate] = useLocation();
  const showToast = useToast();
  const [reason, setReason] = useState("");
  const { asksReason, run, ...explanation }: ConfirmedAction = actions[act](words, box, cluster);
  const doing = useAction(
    () => run(reason.trim()),
    (outcome) => {
      if (typeof outcome !== "string") return restarts(outcome);
      if (act === "remove") navigate("/admin/boxes");
      else back();
      showToast({ sentence: outcome });
    },
  );
  return (
    <BoxActionForm {...explanation} back={back} doing={doing} ready={!asksReason || reason.trim() !== ""}>
      {act === "begin" && <SettingLink after="boxes.begin.needs.address" />}
      {asksReason && (
        <TextField
          label={words.say("boxes.remove.reason")}
          maxLength={maxLengthOf("POST /api/v1/cluster/resumption", "reason")}
          value={reason}
          change={setReason}
        />
      )}
    </BoxActionForm>
  );
}
