/** Words a planned correction for its preview, its approver and the people whom it concerns. */
import { memberChanges } from '#contract/directory/members'
import { type Context, describeConsequences, type LocalizedText } from '#platform'
import { dayOf, formatDayWithYear } from '#rules'
import { describeStatusChange } from '../statusText.ts'
import { isMove } from './changes.ts'
import { describeWrongDocuments } from './documents.ts'
import type { Plan } from './plan.ts'
import type { MissedTransfer } from './stays.ts'

/** Names the change: 张建国2027年10月10日的“去世”记录. */
function nameChange({ member: { name }, change, branch, otherBranch }: Plan): LocalizedText {
  const [day, { zh, en }] = [formatDayWithYear(change.entry.on), memberChanges.words[change.entry.kind]]
  if (otherBranch === undefined) return { zh: `${name}${day.zh}的“${zh}”记录`, en: `the entry “${en}” of ${day.en} for ${name}` }
  return {
    zh: `${name}${day.zh}由${branch.name}转至${otherBranch.name}的记录`,
    en: `the transfer of ${name} from ${branch.name} to ${otherBranch.name} on ${day.en}`,
  }
}

/** States the correction in one sentence. */
export function summarize(plan: Plan): LocalizedText {
  const { zh, en } = nameChange(plan)
  if (plan.on !== undefined) {
    const day = formatDayWithYear(plan.on)
    return { zh: `将${zh}的日期更正为${day.zh}。`, en: `Change the date of ${en} to ${day.en}.` }
  }
  if (plan.counterChange === undefined) return { zh: `撤销${zh}。`, en: `Void ${en}.` }
  const { on, kind } = plan.counterChange.entry
  const [day, later] = [formatDayWithYear(on), isMove(plan.change) ? { zh: '转回', en: 'Transferred back' } : memberChanges.words[kind]]
  return { zh: `撤销${zh}，以及${day.zh}的“${later.zh}”记录。`, en: `Void ${en}, and the entry “${later.en}” of ${day.en}.` }
}

/** Says what the member's record will show. */
export function describeRecordEffects({ member, change, counterChange, on, status, branch }: Plan): LocalizedText[] {
  if (on === undefined && change.isRegistration)
    return [
      {
        zh: '本条党员信息不再计入任何日期的名册，其岗位终止、账号解除关联，身份证号可重新登记。',
        en: 'This record no longer counts on any day. Its roles end, its account is unlinked, and its ID number can be registered again.',
      },
    ]
  if (on === undefined && isMove(change)) {
    const back = { zh: `组织关系视为一直在${branch.name}。`, en: `The member counts as never having left ${branch.name}.` }
    const account = { zh: '本人的账号须重新激活或关联。', en: 'Their account must be activated or linked again.' }
    return member.hasLeftProvince && counterChange === undefined ? [back, account] : [back]
  }
  const { zh, en } = describeStatusChange(member, { ...member, ...status })
  if (zh === '') return []
  if (on !== undefined || change.entry.replaced !== null) return [{ zh: `${zh}。`, en: `Status: ${en}.` }]
  return [
    { zh: `${zh}（原状态按现有记录推定，请核对）。`, en: `Status: ${en}. The earlier status is inferred from the record, so check it.` },
  ]
}

function describeSuspensionEffects({ suspension }: Plan): LocalizedText[] {
  if (suspension === undefined || suspension.action === 'keepVoided') return []
  const { zh, en } = formatDayWithYear(suspension.entry.on)
  return suspension.action === 'void'
    ? [{ zh: `${zh}的停止党籍记录随之撤销。`, en: `The suspension of ${en} is voided.` }]
    : [{ zh: `${zh}的停止党籍记录随之恢复。`, en: `The suspension of ${en} is restored.` }]
}

function describeMissedTransfer({ from, to, on, isDayUnknown }: MissedTransfer): LocalizedText {
  const day = formatDayWithYear(on)
  const zh = `补记${day.zh}由${from.name}转至${to.name}的记录。`
  const en = `A transfer from ${from.name} to ${to.name} on ${day.en} is added.`
  if (!isDayUnknown) return { zh, en }
  return {
    zh: `${zh}转移党员信息时未留存日期，暂按办理当天登记，请随后核对并更正日期。`,
    en: `${en} The day on which the record moved was not stored, so the day of this correction is used. Check and correct it afterwards.`,
  }
}

function describeFigureEffects(ctx: Context, { change: { entry }, suspension, on = entry.on }: Plan): LocalizedText[] {
  if (entry.gain === 0 && suspension === undefined) return []
  const since = on < entry.on ? on : entry.on
  const day = formatDayWithYear(since)
  const recount = { zh: `${day.zh}起的名册、应交党费和统计重新计算。`, en: `Rosters, dues and statistics are recalculated from ${day.en}.` }
  const locked = {
    zh: '已锁定年度的统计不变，差额作为补报计入其后的年度。',
    en: 'A locked year stays as it is, and the next open year reports the difference.',
  }
  return since.slice(0, 4) < dayOf(ctx.now).slice(0, 4) ? [recount, locked] : [recount]
}

/** Says what happens to figures, documents and the records that the change had ended. */
export const describeOtherEffects = (ctx: Context, plan: Plan): LocalizedText[] => [
  ...describeSuspensionEffects(plan),
  ...plan.missedTransfers.map(describeMissedTransfer),
  ...describeFigureEffects(ctx, plan),
  ...(plan.sourceCase === undefined ? [] : [plan.sourceCase.effect]),
  ...describeWrongDocuments(plan.documents),
  ...describeConsequences(ctx, plan.consequences, 'officer'),
  ...plan.followUps,
]
