/** Claims of wishes, and the rules that the procedure `wish` cannot state itself. */
import {
  applyStep,
  assertBelowCaseLimit,
  assertStepAllowed,
  type CaseDetail,
  listOpenCasesOfCaller,
  readCaseDetail,
  type StepHooks,
} from '#modules/core/cases'
import { placesWithin } from '#modules/directory/agencies'
import { withGeographicCounty } from '#modules/directory/organisations'
import {
  type Context,
  DomainError,
  hashOf,
  type Node,
  notify,
  type RawBuilder,
  type Services,
  sql,
  uuidFromHash,
  validationError,
} from '#platform'
import { type Answers, type Chosen, getAttachedFiles, getCaseState, isChosen } from '#procedures'

/** SQL: true if wish `k` comes from the unit's county, from below the unit, or from a community with which it has an agreement. */
export async function isWithinReach(ctx: Context, unit: Node): Promise<{ condition: RawBuilder<unknown> }> {
  const { county } = await withGeographicCounty(ctx, unit)
  return {
    condition: sql`(k.county = ${county} or k.received_by in (${placesWithin(unit)}) or exists (
      select from cases.case a where a.about_id = k.received_by and a.procedure = 'co-building' and a.state = 'AGREED' and a.organisation_id = ${unit.id}))`,
  }
}

/**
 * Gives an open wish to the unit. The case is locked, so the first of two claims wins. A repeated `claimId` changes nothing.
 * @throws DomainError NOT_FOUND if the wish is not public or out of the unit's reach, WRONG_STATE if it is taken, SAME_PERSON
 */
export async function claimWish(
  ctx: Context,
  services: Services,
  unit: Node,
  { caseId, claimId }: { caseId: string; claimId: string },
): Promise<{ id: string }> {
  const { condition } = await isWithinReach(ctx, unit)
  const detail = await readCaseDetail(ctx, services, sql`k.id = ${caseId} and k.procedure = 'wish' and ${condition}`, true)
  const entryId = uuidFromHash(hashOf([caseId, unit.id, claimId]))
  if (detail.rows.some(({ id }) => id === entryId)) return { id: caseId }
  if (getCaseState(detail.life) === 'CLAIMED') {
    const name = detail.offices.get('unit')?.name
    const sentence = { zh: `该心愿已由${name}认领，请选择其他心愿。`, en: `${name} has already claimed this wish. Choose another.` }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const claim = { step: 'claim', side: 'unit' }
  await assertStepAllowed(ctx, detail, claim)
  const chosen: Chosen = { entryId: unit.id, name: unit.name, organisationId: unit.id }
  ctx.audit({ operation: 'cases.takeStep', county: detail.county, subjectId: caseId, rows: 1 })
  await applyStep(ctx, services, detail, { ...claim, entryId, nodeId: unit.id, answers: {}, brought: { unit: chosen } })
  return { id: caseId }
}

const compact = (text: unknown): string => (typeof text === 'string' ? text.normalize('NFKC').replaceAll(/[\s-]/g, '') : '')

/** @throws DomainError INVALID if a text or file name for the board has the resident's details, a mobile number or an identity number */
function assertAnonymous({ contact, phone, address }: Answers, answers: Answers): void {
  const details = [contact, phone, address].map(compact).filter(({ length }) => length > 1)
  const photos = getAttachedFiles(answers)
    .map(({ name }) => name)
    .join()
  for (const [field, text] of Object.entries({ what: answers['what'], result: answers['result'], photos })) {
    // Cameras name their files with long numbers.
    const number = field === 'photos' ? undefined : /\d{17}[\dX]|1[3-9]\d{9}/i.exec(compact(text))?.[0]
    const found = details.find((detail) => compact(text).includes(detail)) ?? number
    if (found !== undefined)
      throw validationError(
        'INVALID',
        `body.answers.${field}`,
        `此项将公开，请删除个人信息“${found}”。`,
        `This will be public. Remove the personal detail “${found}”.`,
      )
  }
}

/** Tells the officer who claimed a wish that the work is no longer needed. */
async function notifyClaimant(ctx: Context, { id, rows, life }: CaseDetail): Promise<void> {
  const claim = rows.findLast(({ step }) => step === 'claim')
  if (!claim?.accountId || claim.accountId === ctx.caller.account?.id) return
  const what = String(life.answers['what']).slice(0, 60)
  await notify(ctx, [
    {
      accountId: claim.accountId,
      kind: 'cases.moved',
      title: { zh: '您认领的微心愿无需继续办理', en: 'The wish that you claimed needs no more work' },
      body: { zh: what, en: what },
      because: { zh: '您是该心愿的认领人。', en: 'You claimed this wish.' },
      href: `/cases/${id}?of=${claim.nodeId}&kind=wish&area=governance`,
      once: `partnerships.stopped:${claim.id}`,
    },
  ])
}

export const wishHooks: Partial<StepHooks> = {
  async opens(ctx, _services, { atOffice }, { community }) {
    if (!atOffice) {
      const pending = (await listOpenCasesOfCaller(ctx, 'wish')).filter(({ state }) => state !== 'FULFILLED')
      assertBelowCaseLimit(pending, (limit) => ({
        zh: `每人最多同时提交${limit}个心愿，请在办结或撤回后再提交。`,
        en: `You can have ${limit} wishes at a time. Withdraw one or wait until it is fulfilled.`,
      }))
    } else if (isChosen(community) && !(await ctx.find(sql`select where ${community.entryId}::uuid in (${placesWithin(ctx.post.node)})`)))
      throw validationError(
        'INVALID',
        'body.answers.community',
        '只能代录本辖区居民的心愿，请重新选择。',
        'Choose a community in your own area.',
      )
    return {}
  },
  brings(_ctx, { life }, step, answers) {
    assertAnonymous(life.answers, answers)
    return Promise.resolve(step === 'fulfil' ? { unit: life.answers['community'] } : {})
  },
  async moved(ctx, _services, detail, [entry]) {
    if (entry !== undefined && entry.step !== 'finish' && detail.rows.at(-2)?.state === 'CLAIMED') await notifyClaimant(ctx, detail)
  },
}
