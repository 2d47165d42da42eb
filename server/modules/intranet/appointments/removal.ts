/** Step hooks of the removal procedure (免职). */
import type { CaseDetail, StepHooks } from '#modules/core/cases'
import { endFact, type Fact, listConflictedAccounts, readCadreFileAudited } from '#modules/intranet/cadres'
import { type Context, domainError, DomainError, type LocalizedText, type Node, validationError } from '#platform'
import type { Answers } from '#procedures'
import { addDays } from '#rules'
import { checkMoves } from '#rules/appointment'
import { countVotes, joinMessages, personnelCaseHooks, writeToFile } from './appointment.ts'
import { markItemDone } from './batchItems.ts'
import { selectedId } from './choices.ts'
import { lockPositions } from './establishment.ts'
import { loadStaffing, type Staffing, textOf } from './staffing.ts'

/** Lists the current offices that a motion ends. */
function officesToEnd({ now }: Staffing, motion: Answers): Fact[] {
  const only = selectedId(motion, 'position')
  return now(selectedId(motion, 'candidate'), 'OFFICE').filter(({ positionId }) => only === '' || positionId === only)
}

const titlesOf = (offices: readonly Fact[]): string => offices.map(({ answers }) => textOf(answers['title'])).join('、')

/** Returns a message if the offices are no longer those that the meeting was asked about. */
export const findOfficesChange = (staffing: Staffing, motion: Answers): LocalizedText | undefined =>
  titlesOf(officesToEnd(staffing, motion)) === motion['leaves']
    ? undefined
    : { zh: '动议之后现任职务已有变化，请撤回后重新动议。', en: 'The current post has changed since the motion. Withdraw and start again.' }

function assertOfficesUnchanged(staffing: Staffing, motion: Answers): void {
  const change = findOfficesChange(staffing, motion)
  if (change !== undefined) throw domainError('WRONG_STATE', change.zh, change.en)
}

async function endOffices(ctx: Context, office: Node, detail: CaseDetail): Promise<void> {
  const staffing = await loadStaffing(ctx, office)
  for (const { id } of officesToEnd(staffing, detail.life.answers)) await endFact(ctx, office, id, addDays(staffing.when.on, -1))
  await markItemDone(ctx, office, detail.id)
}

export const removalHooks: Partial<StepHooks> = {
  ...personnelCaseHooks({
    async decide(ctx, office, detail, input) {
      const vote = countVotes(detail, input)
      if (vote['outcome'] === 'PASSED') assertOfficesUnchanged(await loadStaffing(ctx, office), detail.life.answers)
      return vote
    },
    async remove(ctx, office, detail) {
      await lockPositions(ctx, office)
      const staffing = await loadStaffing(ctx, office)
      assertOfficesUnchanged(staffing, detail.life.answers)
      return { since: staffing.when.on }
    },
  }),
  async opens(ctx, services, { organisation: office }, input) {
    if (office === null) throw new DomainError('NOT_ALLOWED')
    const [cadreId, only] = [selectedId(input, 'candidate'), selectedId(input, 'position')]
    const { name } = await readCadreFileAudited(ctx, services, office, cadreId, 'APPOINTMENT', { only: ['CAREER'] })
    const staffing = await loadStaffing(ctx, office)
    const leaves = titlesOf(officesToEnd(staffing, input))
    if (leaves === '')
      throw validationError(
        'INVALID',
        `body.answers.${only === '' ? 'candidate' : 'position'}`,
        `${name}现未担任${only === '' ? '职务' : '该职位'}，无需免职。`,
        `${name} does not hold ${only === '' ? 'an office' : 'this position'}.`,
      )
    const findings = checkMoves(
      staffing.seats,
      staffing.holders,
      [{ holderId: cadreId, seatId: null, leavesSeatId: only || null }],
      staffing.when,
    )
    return {
      leaves,
      ...(findings.length > 0 && { checked: joinMessages(findings.map(({ sentence }) => sentence)) }),
      apart: await listConflictedAccounts(ctx, office, [cadreId]),
    }
  },
  async moved(ctx, _services, detail, added) {
    if (added[0]?.step === 'remove') await writeToFile(ctx, detail, added[0].id, endOffices)
  },
}
