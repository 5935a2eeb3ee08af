// Orders the files of a user's cloud storage, and turns one into a job.

import type { QueueName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { CloudKind } from "#domain/jobs/scans/cloud.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { Language } from "#words/index.ts";
import type { CloudFile } from "./clouds/storage.ts";
import type { JobsContext } from "./service.ts";
import { chooseUploadQueue } from "./upload-rules.ts";

/** Sorts folders before files, and each by name, with numbers in numeric order. */
export function sortCloudFiles(files: readonly CloudFile[], language: Language): CloudFile[] {
  const { compare } = new Intl.Collator(language, { numeric: true });
  return files.toSorted((a, b) => Number(b.isFolder) - Number(a.isFolder) || compare(a.name, b.name));
}

interface CloudUpload {
  readonly cloud: CloudKind;
  readonly path: readonly string[];
  readonly queue?: QueueName;
  readonly address: string;
}

/** Creates a job from a file in a user's cloud. The job's title is the file's name without its extension. */
export async function uploadCloudFile(
  context: JobsContext,
  me: User,
  { cloud, path, queue: queueName, address }: CloudUpload,
): Promise<Job | Refusal> {
  const queue = chooseUploadQueue(context, me, queueName);
  if (!queue) return notFound("queue", queueName ?? "");
  const file = await context.clouds.read(me.id, cloud, path);
  if (isRefusal(file)) return file;
  try {
    const title = (path.at(-1) ?? "").replace(/(?<=.)\.[^.]{1,8}$/, "");
    return await context.upload({
      user: me,
      queue,
      title,
      address,
      document: file.document,
      declared: file.type,
    });
  } finally {
    file.close();
  }
}
