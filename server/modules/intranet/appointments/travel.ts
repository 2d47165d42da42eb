/** Travel documents in the office's custody, and the step hooks for private travel abroad. */
import { formatDayWithYear } from '#rules'
import {
  listConflictedAccounts,
  addCheckedFacts,
  type Fact,
  findDeath,
  logCadreListAccess,
  listCadreFacts,
  listCadreFiles,
  getFile,
  includesOwnOrKinFile,
  readCadreFileAudited,
  decisionVoidingHooks,
  recordDecision,
} from '#modules/intranet/cadres'
import type { StepHooks } from '#modules/core/cases'
import type * as contract from '#contract/intranet/appointments'
import type { ReturnsOf } from '#contract/operation'
import { type Context, domainError, DomainError, type LocalizedText, type Node, sql, validationError } from '#platform'
import { type Answers, calculateDueDate, getCaseState, resolveTimeLimit } from '#procedures'
import { factForms } from '#procedures/intranet'
import { listOwnAndKinFileIds, textOf } from './staffing.ts'
import { selectedId, getCaseOffice, personnelChoiceProvider } from './choices.ts'

/** Lists the documents by holder's name, except those of the caller and their relatives. */
async function loadDocuments(ctx: Context, office: Node) {
  const excludedIds = await listOwnAndKinFileIds(ctx, office)
  const byCadre = Map.groupBy(await listCadreFacts(ctx, office, ['CERTIFICATE']), ({ cadreId }) => cadreId)
  return (await listCadreFiles(ctx, office)).flatMap(({ id: cadreId, name }) =>
    (excludedIds.has(cadreId) ? [] : (byCadre.get(cadreId) ?? [])).map(({ id, answers, until }) => {
      const document = factForms.CERTIFICATE['document']?.options?.[textOf(answers['document'])] ?? { zh: '', en: '' }
      return { id, name, document, number: `…${textOf(answers['number']).slice(-4)}`, until }
    }),
  )
}

export const travelDocumentChoices = personnelChoiceProvider(async (ctx, office) =>
  (await loadDocuments(ctx, office)).map(({ id, name, document, number }) => ({ id, name: `${name} ${document.zh}`, beside: number })),
)

export async function listTravelDocuments(ctx: Context, office: Node): Promise<ReturnsOf<typeof contract.listTravelDocuments>> {
  const checkedOut = await ctx.query(sql<{ id: string; dueOn: string }>`
    select about_id as id, due_on from cases.case
    where county = ${office.county} and organisation_id = ${office.id} and procedure = 'cadre-travel' and state = 'OUT' and closed_on is null`)
  const watermark = await logCadreListAccess(ctx, office, 'ABROAD', ['ABROAD'], null)
  return {
    watermark,
    items: (await loadDocuments(ctx, office)).map((one) => ({ ...one, dueOn: checkedOut.find(({ id }) => id === one.id)?.dueOn ?? null })),
  }
}

/** Finds the selected document. Undefined if it was deleted from the file. */
const findDocument = async (ctx: Context, office: Node, answers: Answers) =>
  (await listCadreFacts(ctx, office, ['CERTIFICATE'])).find(({ id }) => id === selectedId(answers, 'certificate'))

/**
 * Returns why a trip cannot go ahead: the document is void or expires too early, or its holder has died.
 * @param facts include the traveller's documents and registrations
 */
export function findTravelObstacle(facts: readonly Fact[], answers: Answers): LocalizedText | undefined {
  const document = facts.find(({ id }) => id === selectedId(answers, 'certificate'))
  if (document === undefined || (document.until !== null && document.until < textOf(answers['backOn'])))
    return {
      zh: '该证件已作废，或有效期早于入境日期。请撤回，换发后重新申请。',
      en: 'The document is void or expires before the return date. Withdraw, and apply again once it is renewed.',
    }
  const death = findDeath(facts.filter(({ cadreId }) => cadreId === document.cadreId))?.words
  return (
    death && {
      zh: `持证人${death.zh}。请核对证件；已提交的请撤回。`,
      en: `The holder ${death.en}. Check the document, and withdraw a submitted request.`,
    }
  )
}

const loadObstacle = async (ctx: Context, office: Node, answers: Answers) =>
  findTravelObstacle(await listCadreFacts(ctx, office, ['CERTIFICATE', 'REGISTRATION'], [textOf(answers['cadreId'])]), answers)

export const travelHooks: Partial<StepHooks> = {
  ...decisionVoidingHooks({ steps: ['handBack'] }),
  async opens(ctx, services, { organisation: office, on }, input) {
    const document = office && (await findDocument(ctx, office, input))
    if (!office || !document) throw new DomainError('NOT_FOUND')
    const { cadreId, until } = document
    const { name } = await readCadreFileAudited(ctx, services, office, cadreId, 'ABROAD', { only: ['ABROAD'] })
    const backOn = textOf(input['backOn'])
    if (until !== null && until < backOn)
      throw validationError(
        'INVALID',
        'body.answers.certificate',
        `该证件有效期至${formatDayWithYear(until).zh}，早于入境日期，请先换发。`,
        `The document expires on ${until}, before the return date. Renew it first.`,
      )
    const obstacle = await loadObstacle(ctx, office, { ...input, cadreId })
    if (obstacle !== undefined) throw validationError('INVALID', 'body.answers.certificate', obstacle.zh, obstacle.en)
    const due = calculateDueDate(backOn, resolveTimeLimit('CADRE-TRAVEL.交回证件', { on, at: office.county }), [], office.county)
    return { cadreId, traveller: name, dueOn: due?.day ?? backOn, apart: await listConflictedAccounts(ctx, office, [cadreId]) }
  },
  isApart: (ctx, { county, life }) => includesOwnOrKinFile(ctx, county, [textOf(life.answers['cadreId'])]),
  async brings(ctx, detail, step) {
    const [office, cadreId] = [await getCaseOffice(ctx, detail), textOf(detail.life.answers['cadreId'])]
    await getFile(ctx, office, cadreId)
    const obstacle = step === 'approve' || step === 'handOut' ? await loadObstacle(ctx, office, detail.life.answers) : undefined
    if (obstacle !== undefined) throw domainError('WRONG_STATE', obstacle.zh, obstacle.en)
    return { apart: await listConflictedAccounts(ctx, office, [cadreId]) }
  },
  async warnings(ctx, detail) {
    if (getCaseState(detail.life) === 'OUT') return []
    return [(await loadObstacle(ctx, await getCaseOffice(ctx, detail), detail.life.answers)) ?? []].flat()
  },
  async seen(ctx, services, detail, paper) {
    const cadreId = textOf(detail.life.answers['cadreId'])
    return (await readCadreFileAudited(ctx, services, await getCaseOffice(ctx, detail), cadreId, 'ABROAD', { only: ['ABROAD'], paper }))
      .watermark
  },
  async moved(ctx, _services, detail, added) {
    const { cadreId, went, leavesOn, backOn, where, why } = detail.life.answers
    if (added[0]?.step !== 'handBack') return
    const reason = detail.defined.forms['ask']?.['why']?.options?.[textOf(why)]?.zh
    const journey = { from: textOf(leavesOn), until: textOf(backOn), answers: { to: where, reason } }
    const office = await getCaseOffice(ctx, detail)
    await recordDecision(ctx, office, { caseId: detail.id, entryId: added[0].id, cadreIds: [textOf(cadreId)] }, () =>
      addCheckedFacts(ctx, office, went === true ? [{ cadreId: textOf(cadreId), kind: 'TRAVEL', ...journey }] : []),
    )
  },
}
