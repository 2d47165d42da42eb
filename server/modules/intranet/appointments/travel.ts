/** Travel documents in the office's custody, and the step hooks for private travel abroad. */
import { accountsNear, addFact, exported, factsOf, filesOf, getFile, isNearAny, look } from '#modules/intranet/cadres'
import type { StepHooks } from '#modules/core/cases'
import type * as contract from '#contract/intranet/appointments'
import type { ReturnsOf } from '#contract/operation'
import { type Context, DomainError, type Node, sql, validationError } from '#platform'
import { type Answers, dueAfter, timeOf } from '#procedures'
import { factForms } from '#procedures/intranet'
import { nearOnes, textOf } from './board.ts'
import { idIn, officeOf, ofOffice } from './people.ts'

/** Lists the documents by holder's name, except those of the caller and their relatives. */
async function documentsOf(ctx: Context, office: Node) {
  const near = await nearOnes(ctx, office)
  const held = Map.groupBy(await factsOf(ctx, office, ['CERTIFICATE']), ({ cadreId }) => cadreId)
  return (await filesOf(ctx, office)).flatMap(({ id: cadreId, name }) =>
    (near.has(cadreId) ? [] : (held.get(cadreId) ?? [])).map(({ id, answers, until }) => {
      const document = factForms.CERTIFICATE['document']?.options?.[textOf(answers['document'])] ?? { zh: '', en: '' }
      return { id, name, document, number: `…${textOf(answers['number']).slice(-4)}`, until }
    }),
  )
}

export const certificates = ofOffice(async (ctx, office) =>
  (await documentsOf(ctx, office)).map(({ id, name, document, number }) => ({ id, name: `${name} ${document.zh}`, beside: number })),
)

export async function listDocuments(ctx: Context, office: Node): Promise<ReturnsOf<typeof contract.listTravelDocuments>> {
  const out = await ctx.query(sql<{ id: string; dueOn: string }>`
    select about_id as id, due_on from cases.case
    where county = ${office.county} and organisation_id = ${office.id} and procedure = 'cadre-travel' and state = 'OUT' and closed_on is null`)
  const watermark = await exported(ctx, office, 'ABROAD', ['ABROAD'], null)
  return {
    watermark,
    items: (await documentsOf(ctx, office)).map((one) => ({ ...one, dueOn: out.find(({ id }) => id === one.id)?.dueOn ?? null })),
  }
}

/** Finds the selected document. Undefined if it was deleted from the file. */
const findDocument = async (ctx: Context, office: Node, answers: Answers) =>
  (await factsOf(ctx, office, ['CERTIFICATE'])).find(({ id }) => id === idIn(answers, 'certificate'))

export const ofJourneys: Partial<StepHooks> = {
  async opens(ctx, services, { organisation: office, on }, said) {
    const document = office && (await findDocument(ctx, office, said))
    if (!office || !document) throw new DomainError('NOT_FOUND')
    const { cadreId, until } = document
    const { name } = await look(ctx, services, office, cadreId, 'ABROAD', { only: ['ABROAD'] })
    const backOn = textOf(said['backOn'])
    if (until !== null && until < backOn)
      throw validationError(
        'INVALID',
        'body.answers.certificate',
        `这本证件${until}到期，早于入境日期。请先换发。`,
        `It ends on ${until}, before they are back: have it renewed first.`,
      )
    const due = dueAfter(backOn, timeOf('CADRE-TRAVEL.交回证件', { on, at: office.county }), [], office.county)
    return { cadreId, traveller: name, dueOn: due?.day ?? backOn, apart: await accountsNear(ctx, office, [cadreId]) }
  },
  isApart: (ctx, { county, life }) => isNearAny(ctx, county, [textOf(life.answers['cadreId'])]),
  async brings(ctx, whole) {
    const [office, cadreId] = [await officeOf(ctx, whole), textOf(whole.life.answers['cadreId'])]
    await getFile(ctx, office, cadreId)
    return { apart: await accountsNear(ctx, office, [cadreId]) }
  },
  async seen(ctx, services, whole, paper) {
    const cadreId = textOf(whole.life.answers['cadreId'])
    return (await look(ctx, services, await officeOf(ctx, whole), cadreId, 'ABROAD', { only: ['ABROAD'], paper })).watermark
  },
  async moved(ctx, _services, whole, added) {
    const { cadreId, went, leavesOn, backOn, where, why } = whole.life.answers
    if (added[0]?.step !== 'handBack' || went !== true) return
    const reason = whole.defined.forms['ask']?.['why']?.options?.[textOf(why)]?.zh
    const journey = { from: textOf(leavesOn), until: textOf(backOn), answers: { to: where, reason } }
    await addFact(ctx, await officeOf(ctx, whole), { cadreId: textOf(cadreId), kind: 'TRAVEL', ...journey })
  },
}
