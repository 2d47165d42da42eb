/** Presents a case as the pledge or rectification item of release 0.1.0. Its version is the number of its entries. */
import type { z } from 'zod'
import { PublicPromise } from '#contract/legacy/promises'
import { Rectification } from '#contract/legacy/rectifications'
import type { CaseDetail } from '#modules/core/cases'

type Member = { memberId: string; name: string }

const sharedFields = ({ id, organisationId, life, rows }: CaseDetail) => ({
  ...life.answers,
  id,
  organisationId,
  // That release has no state for an item whose owner has left.
  state: rows.at(-1)?.state.replace('UNASSIGNED', 'OPEN'),
  version: rows.length,
  followUps: rows
    .filter(({ step }) => step === 'follow' || step === 'sendBack')
    .map((row) => ({ ...row, text: row.answers['note'] ?? `退回：${String(row.answers['verdict'])}` })),
})

export const toPromise = (detail: CaseDetail): z.output<typeof PublicPromise> =>
  PublicPromise.parse({
    dueOn: null,
    closing: '',
    ...sharedFields(detail),
    ...(detail.life.answers['member'] as Member),
    year: detail.openedOn.slice(0, 4),
    closedOn: detail.closedOn,
  })

export function toRectification(detail: CaseDetail): z.output<typeof Rectification> {
  const fields = sharedFields(detail)
  const owner = detail.life.answers['owner'] as Member
  const done = fields.state === 'OPEN' ? undefined : detail.rows.findLast(({ step }) => step === 'finish')
  const verified = detail.rows.find(({ step }) => step === 'verify')
  return Rectification.parse({
    ...fields,
    ownerId: owner.memberId,
    ownerName: owner.name,
    doneOn: done?.on ?? null,
    doneByName: done?.byName ?? '',
    doneNote: done?.answers['done'] ?? '',
    verifiedOn: verified?.on ?? null,
    verifiedByName: verified?.byName ?? '',
    verifiedNote: verified?.answers['verdict'] ?? '',
  })
}
