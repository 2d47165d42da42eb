/** Voids the record of a gathering that did not take place, or was entered twice. It stays readable as cancelled, and counts nowhere. */
import type { ReturnsOf } from '#contract/operation'
import { segmentName } from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import { type Context, domainError, joinSentences, type LocalizedText, notifyAll, requireApproval, type Services, sql } from '#platform'
import { formatDayWithYear, isGatheringConfirmed } from '#rules'
import { retractRecordRequests } from './contributors.ts'
import { listDependentCases } from './dependentCases.ts'
import { assertNotAltered } from './digest.ts'
import { insertAmendment } from './insertAmendment.ts'
import { loadGathering, type StoredGathering } from './read.ts'
import { incrementRevision } from './revisions.ts'
import type { MeetingScope } from './scope.ts'
import { assertStepAllowed } from './states.ts'

export type CorrectionPreview = ReturnsOf<typeof recording.previewGatheringCorrection>

function describeLostCounts(gathering: StoredGathering): LocalizedText[] {
  const { segments, present, resolutions } = gathering
  const kinds = segments.map(({ kind }) => segmentName(kind, gathering))
  return [
    {
      zh: `不再计入${kinds.map(({ zh }) => zh).join('、')}的次数，${present}人的到会记录和学时一并扣除。`,
      en: `It no longer counts (${kinds.map(({ en }) => en).join(', ')}), nor do the attendance and study hours of those present (${present}).`,
    },
    ...resolutions.map(({ title }) => ({ zh: `“${title}”的表决结果作废。`, en: `The vote on “${title}” is void.` })),
  ]
}

/** Says what voiding the record changes, or which decision prevents it. @throws DomainError WRONG_STATE */
export async function previewVoiding(
  ctx: Context,
  services: Services,
  organisation: MeetingScope,
  gathering: StoredGathering,
): Promise<CorrectionPreview> {
  assertStepAllowed('void', gathering.state)
  const cases = await listDependentCases(ctx, services, organisation, gathering)
  const decided = cases.find(({ remedy }) => remedy !== undefined)
  if (decided?.remedy !== undefined) {
    const { name, remedy } = decided
    const obstacle = {
      zh: `${name.zh}已依据本次会议作出决定，不能撤销。${remedy.zh}`,
      en: `The case ${name.en} was decided on this meeting, so it cannot be voided. ${remedy.en}`,
    }
    return { effects: [], obstacle }
  }
  const effects = [
    ...(isGatheringConfirmed(gathering.state) ? describeLostCounts(gathering) : []),
    ...cases.map(({ name }) => ({
      zh: `${name.zh}引用了本次会议，须改用其他会议或重新开会。`,
      en: `The case ${name.en} cites this meeting, and will need another.`,
    })),
    {
      zh: '记录标为已取消，保留备查，不能恢复；已打印的请收回。',
      en: 'The record is kept as cancelled, and cannot be restored. Take back any printed copy.',
    },
  ]
  return { effects, obstacle: null }
}

async function notifyRecorder(ctx: Context, organisation: MeetingScope, gathering: StoredGathering, reason: string): Promise<void> {
  const { id, title, recorderAccountId } = gathering
  if (recorderAccountId === null || recorderAccountId === ctx.account.id) return
  await notifyAll(ctx, [recorderAccountId], {
    kind: 'meetings.notice',
    title: { zh: `会议记录已撤销：${title}`, en: `Minutes voided: ${title}` },
    body: { zh: `${ctx.account.name}：${reason}`, en: `${ctx.account.name}: ${reason}` },
    because: { zh: '您是本次会议的记录人。', en: 'You wrote these minutes.' },
    href: `/meetings/${organisation.id}/${id}`,
    once: `meetings.voided:${id}`,
  })
}

/**
 * Voids a record. Like its confirmation, voiding a confirmed one takes two people. Idempotent.
 * @throws DomainError AGREEMENT_NEEDED, WRONG_STATE
 */
export async function voidGathering(
  ctx: Context,
  services: Services,
  organisation: MeetingScope,
  id: string,
  reason: string,
): Promise<void> {
  const gathering = await loadGathering(ctx, organisation, id, true)
  const { county, state, title, heldOn } = gathering
  if (state === 'CANCELLED') return
  const { effects, obstacle } = await previewVoiding(ctx, services, organisation, gathering)
  if (obstacle !== null) throw domainError('WRONG_STATE', obstacle.zh, obstacle.en)
  await assertNotAltered(ctx, gathering)
  if (isGatheringConfirmed(state)) {
    const day = formatDayWithYear(heldOn ?? '')
    await requireApproval(ctx, services, {
      operation: recording.voidGathering,
      needs: 'confirm:gathering',
      node: organisation,
      about: {
        zh: `撤销${day.zh}“${title}”的会议记录。理由：${reason}`,
        en: `Void the minutes of “${title}” on ${day.en}. Reason: ${reason}`,
      },
      beside: joinSentences(effects),
      asked: { params: { organisationId: organisation.id, gatheringId: id }, body: { reason } },
    })
  }
  await insertAmendment(ctx, gathering, { field: 'voided', old: state, new: '', reason })
  // Without a day, queries by day skip it as they skip any cancelled gathering.
  await ctx.query(sql`
    update meetings.gathering set state = 'CANCELLED', held_on = null, cancel_reason = ${reason}, version = version + 1, ${incrementRevision}
    where county = ${county} and id = ${id}`)
  await retractRecordRequests(ctx, id)
  await notifyRecorder(ctx, organisation, gathering, reason)
  ctx.happened('meetings.gathering.voided', organisation, id, { data: { formerDay: heldOn } })
}
