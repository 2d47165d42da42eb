/** Drives a roster update through the API. */
import { commitImport, getImport } from '#contract/administration/imports'
import { listRosterChanges, putRosterChanges, type RosterChange } from '#contract/administration/rosterUpdates'
import type { BodyIn } from '#contract/operation'
import type { App } from '#platform'
import type { Person } from '../harness/person.ts'
import { withApproval } from './approvals.ts'
import { type ImportInput, type ImportWithRows, previewFile, readImport } from './importFile.ts'

/** Lists the first 200 changes of an update. */
export const readChanges = async (person: Person, importId: string): Promise<RosterChange[]> =>
  (await person.call(listRosterChanges, { params: { importId }, query: { limit: 200 } })).items

/**
 * Uploads a roster, has its changes approved, and applies them.
 * @param choices by a person's name, such as `{ 李阿普: { action: 'DIED', on: '2026-08-03' } }`; these are selected, the rest keep their default
 */
export async function updateRoster(
  testApp: { app: App },
  { uploader, approver }: { uploader: Person; approver: Person },
  input: Omit<ImportInput, 'kind'>,
  choices: Record<string, Omit<BodyIn<typeof putRosterChanges>, 'ids'>> = {},
): Promise<ImportWithRows & { changes: RosterChange[] }> {
  const { id: importId } = await previewFile(testApp, uploader, { ...input, kind: 'roster-update' })
  const params = { importId }
  for (const { id, name, kind } of await readChanges(uploader, importId))
    if (name in choices && !(kind === 'DETAIL' && choices[name]?.action))
      await uploader.call(putRosterChanges, { params, body: { ids: [id], selected: true, ...choices[name] } })
  const { version } = await uploader.call(getImport, { params })
  await withApproval(approver, () => uploader.call(commitImport, { params, body: { version } }))
  return { ...(await readImport(testApp, uploader, importId)), changes: await readChanges(uploader, importId) }
}
