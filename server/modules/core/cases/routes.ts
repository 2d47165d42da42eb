import { getCaseFile, getMyCaseFile } from '#contract/core/caseDocuments'
import * as contract from '#contract/core/cases'
import * as counter from '#contract/core/counter'
import { getProcedure, listProcedures } from '#contract/core/procedures'
import type { BodyOf, Operation, ReturnsOf } from '#contract/operation'
import * as shown from '#contract/core/publicCases'
import { spell } from '#modules/directory/areas'
import {
  type Call,
  type Context,
  DomainError,
  handle,
  type RouteHandler,
  handleReading,
  handleWithSecret,
  hashOf,
  idOf,
  type Node,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import { areaOf, findPlaces } from '#modules/directory/agencies'
import { holds, isAgency } from '#contract/roles'
import { findSelf } from '#modules/directory/members'
import { ownPerson, personAtCounter, sayIdentity } from '#modules/directory/persons'
import { type Answers, filesIn, given, isOffice, isOfOrganisation, list, peopleIn } from '#procedures'
import { findItem, findProcedure, proceduresIn } from '#procedures/definitions'
import { getProvince } from '#modules/directory/provisions'
import { consequencesOf } from './workflow/stepHooks.ts'
import { findBySlip, numberMeant, readMeant, receive, refuseSame, steppedAt } from './counter.ts'
import { eraseCase } from './storage/erase.ts'
import { guide, rowOf } from './guide.ts'
import { isOwn, listOfOffice, listOwn } from './list.ts'
import { refuseOwn } from './workflow/validateStep.ts'
import { putLease, secretOf } from './numbers.ts'
import { definedIn, formOf, open, openedBefore } from './open.ts'
import { present, toldTo, withoutApart } from './serialize.ts'
import { listOpenable, openingSide } from './openable.ts'
import { asApplicant, asMember, asOffice, asOneself, filedAbout } from './workflow/parties.ts'
import { getShown, listChoices, listShown } from './publicCases.ts'
import { readAt, take } from './workflow/takeStep.ts'
import { latest, readCaseDetail, type CaseDetail } from './caseDetail.ts'

type Case = ReturnsOf<typeof contract.getMyCase>
type Opening = BodyOf<typeof contract.openMyCase>

/** Lists the procedures offered in a zone. Service items are left out, because they have their own catalogue. */
const offeredIn = (zone: Services['zone']) =>
  proceduresIn(zone)
    .filter(({ code, sealed }) => sealed !== true && findProcedure(code) !== undefined)
    .map((defined) => {
      const { pinyin, initials } = spell(defined.words.zh)
      return { ...rowOf(defined), spelt: `${pinyin} ${initials}` }
    })

export function routes(services: Services): RouteHandler[] {
  let offered: ReturnType<typeof offeredIn> | undefined
  /**
   * Runs `work` with row-level access to the caller's person record, which is created on their first application. Uses the member post for
   * a party organisation's procedure. Otherwise keeps the current post, in which the caller saw the item that the case is about.
   */
  const asPerson = async <T>(ctx: Context, opening: Opening, work: (own: Context, personId: string) => Promise<T>): Promise<T> => {
    const { id } = await ownPerson(ctx, services)
    const caller = isOfOrganisation(definedIn(opening)) ? asMember(ctx.caller) : ctx.caller
    return ctx.as({ ...caller, account: { ...ctx.account, personId: id } }, (own) => work(own, id))
  }

  /** Loads a case in which the caller is the applicant or is named. */
  const readOwn = (ctx: Context, caseId: string, lock = false) =>
    readCaseDetail(ctx, services, sql`k.id = ${caseId} and ${isOwn(ctx)}`, lock)

  /**
   * Runs the read hooks for a replayed request, which changes nothing but still returns the current case.
   * @throws DomainError NOT_FOUND
   */
  async function shownAgain(ctx: Context, whole: CaseDetail): Promise<void> {
    const follows = consequencesOf(ctx, whole.procedure)
    if (await follows?.isApart?.(ctx, whole)) throw new DomainError('NOT_FOUND')
    await follows?.seen?.(ctx, services, whole)
  }

  /** Opens a case in the office's own name. An agency can also open one that concerns its area. */
  async function openAt(ctx: Context, node: Node, id: string, sent: BodyOf<typeof contract.openCase>): Promise<Case> {
    const { defined } = formOf(sent)
    const organisation = isOfOrganisation(defined) ? node : null
    const areaCode = organisation === null && isAgency(node) ? (sent.areaCode ?? (await areaOf(ctx, node.id))) : undefined
    const side = await openingSide(ctx, node, defined, areaCode)
    if (side === undefined) throw new DomainError('NOT_ALLOWED')
    const opening = areaCode === undefined ? sent : { ...sent, areaCode }
    const about = { id, side, applicantId: null, opening }
    const before = await openedBefore(ctx, services, about)
    const whole = before ?? (await open(ctx, services, { ...about, at: node, organisation }))
    if (whole.rows[0]?.nodeId !== node.id) throw new DomainError('ID_TAKEN')
    if (before !== undefined) await shownAgain(ctx, whole)
    return present(ctx, whole, asOffice(ctx, whole, node, []))
  }

  /**
   * Sends a file, if it is attached to answers that the reader can see.
   * @throws DomainError NOT_FOUND
   */
  async function give(ctx: Context, answer: Call<Operation>['answer'], answers: readonly Answers[], fileId: string): Promise<void> {
    const file = answers.flatMap(filesIn).find((one) => one.fileId === fileId)
    if (file === undefined) throw new DomainError('NOT_FOUND')
    answer.kept(await services.files.openHeld(ctx, fileId), file.name)
  }

  async function ofOffice(ctx: Context, operation: Operation, whole: CaseDetail) {
    ctx.audit({ operation: operation.id, county: whole.county, subjectId: whole.applicantId ?? filedAbout(whole) ?? null, rows: 1 })
    await consequencesOf(ctx, whole.procedure)?.seen?.(ctx, services, whole)
  }

  return [
    handle(listProcedures, async (ctx) => {
      const province = (await getProvince(ctx)).code
      offered ??= offeredIn(services.zone)
      return { items: offered.filter(({ code }) => (findProcedure(code)?.province ?? province) === province) }
    }),
    handle(contract.listOpenable, async (ctx, { node }) => ({ codes: await listOpenable(ctx, node) })),
    handle(getProcedure, (_ctx, { params, query }) => {
      // A case names its version, so a stored case of an example item still opens outside the demo.
      if (!services.demo && query.version === undefined && findItem(params.code)?.example === true) throw new DomainError('NOT_FOUND')
      return Promise.resolve(guide(params.code, query.version))
    }),
    handle(shown.listShown, (ctx, { query }) => listShown(ctx, services, query)),
    handle(shown.getShown, (ctx, { params }) => getShown(ctx, services, params.caseId)),
    handle(shown.getShownFile, async (ctx, { params, answer }) => {
      const { forms } = await getShown(ctx, services, params.caseId)
      await give(ctx, answer, Object.values(forms), params.fileId)
    }),
    handle(shown.listChoices, (ctx, { params, query }) => listChoices(ctx, services, params, query)),
    handle(contract.listMyCases, (ctx) => listOwn(ctx, services)),
    handle(contract.openMyCase, (ctx, { params, body }) =>
      asPerson(ctx, body, async (own, personId): Promise<Case> => {
        const { opening, side } = await asSelf(own, body)
        const { defined } = formOf(opening)
        const about = { id: params.caseId, side, applicantId: defined.sides[side] === 'applicant' ? personId : null, opening }
        const before = await openedBefore(own, services, about)
        if (before === undefined) await refuseSame(own, services, about.id, opening)
        const organisation = isOfOrganisation(defined) ? await ownBranch(own) : null
        const whole = before ?? (await open(own, services, { ...about, at: null, organisation }))
        const self = peopleIn(body.answers).find(([, { name }]) => name === own.account.name)?.[1]
        if (before === undefined && self !== undefined) await sayIdentity(own, services, personId, self.identityNumber)
        return present(own, whole, asOneself(own, whole))
      }),
    ),
    handle(contract.getMyCase, async (ctx, { params }) => {
      const whole = await readOwn(ctx, params.caseId)
      return present(ctx, whole, asOneself(ctx, whole))
    }),
    handle(getMyCaseFile, async (ctx, { params, answer }) => {
      const whole = await readOwn(ctx, params.caseId)
      await give(ctx, answer, toldTo(whole, asOneself(ctx, whole)), params.fileId)
    }),
    handle(getCaseFile, async (ctx, { node, params, answer }) => {
      const { whole, reader } = await readAt(ctx, services, node, params.caseId)
      await ofOffice(ctx, contract.getCase, whole)
      await give(ctx, answer, toldTo(whole, reader), params.fileId)
    }),
    handle(contract.moveMyCase, (ctx, { params, body }) =>
      ctx.as(asMember(ctx.caller), async (own) => {
        const whole = await readOwn(own, params.caseId, true)
        const next = await take(own, services, whole, asOneself(own, whole), params.entryId, body, null)
        return present(own, next, asOneself(own, next))
      }),
    ),
    handleWithSecret(contract.followCase, services, findBySecret(services), async (ctx) => {
      const whole = await readCaseDetail(ctx, services, sql`k.id = ${ctx.caller.record}`)
      return present(ctx, whole, { ...asApplicant(whole), bySecret: true })
    }),
    handleWithSecret(contract.takeFollowedStep, services, findBySecret(services, true), async (ctx, { params, body }) => {
      const whole = await readCaseDetail(ctx, services, sql`k.id = ${ctx.caller.record}`, true)
      const next = await take(ctx, services, whole, asApplicant(whole), params.entryId, body, null)
      return present(ctx, next, { ...asApplicant(next), bySecret: true })
    }),
    handleReading(contract.listCases, services, async (ctx, { node, query }) =>
      listOfOffice(ctx, services, node, query.q === undefined ? query : { ...query, q: await numberMeant(ctx, query.q) }),
    ),
    handle(counter.getCounterKey, (_ctx, { node }) =>
      Promise.resolve({ key: services.secrets.lookups('counter key', node.id)[0]?.toString('base64') ?? '' }),
    ),
    handle(counter.putLease, (ctx, { node, params, body }) => putLease(ctx, node, params.leaseId, body.count)),
    handle(contract.openCase, async (ctx, { node, params, body }) => {
      // Validate first, so that no person record is created for an invalid form.
      const { defined, form } = formOf(body)
      const { opens, sides } = defined
      if (isOfOrganisation(defined) || list(opens.by).some((name) => isOffice(sides[name]))) return openAt(ctx, node, params.caseId, body)
      if (!isAgency(node) || defined.voluntary === true) throw new DomainError('NOT_ALLOWED')
      const [person] = peopleIn(given(form, body.answers))
      // If the form asks for no identity, as for a visit, only the receipt identifies the applicant.
      const applicantId = person === undefined ? null : await personAtCounter(ctx, services, person[1])
      const about = { id: params.caseId, side: list(defined.opens.by)[0] ?? '', applicantId, opening: body }
      const whole = await receive(ctx, services, node, about)
      return present(ctx, whole, asOffice(ctx, whole, node, []))
    }),
    handle(contract.getCase, async (ctx, { node, params }) => {
      const { whole, reader } = await readMeant(ctx, services, node, params.caseId)
      await ofOffice(ctx, contract.getCase, whole)
      return present(ctx, whole, reader)
    }),
    handle(contract.revealCase, async (ctx, { node, params }) => {
      const { whole } = await readAt(ctx, services, node, params.caseId)
      if (filedAbout(whole) !== undefined && !holds(ctx.post.role, 'reveal:member')) throw new DomainError('NOT_ALLOWED')
      await ofOffice(ctx, contract.revealCase, whole)
      return { answers: withoutApart(whole, latest(whole.defined, whole.rows)) }
    }),
    handle(contract.eraseCase, async (ctx, { node, params }) => {
      const { whole, reader } = await readAt(ctx, services, node, params.caseId, true)
      if (reader.keeps !== true) throw new DomainError('NOT_FOUND')
      if (whole.closedOn === null || whole.key === undefined) throw new DomainError('WRONG_STATE')
      await refuseOwn(ctx, whole, true)
      return { gone: await eraseCase(ctx, services, whole) }
    }),
    handle(contract.takeStep, async (ctx, { node, params, body }) => {
      const { deviceAt } = body
      const { whole, reader } = await readMeant(ctx, services, node, params.caseId, true)
      if (whole.rows.some(({ id }) => id === params.entryId)) await shownAgain(ctx, whole)
      const taking = (on: Context) => take(on, services, whole, reader, params.entryId, body, node)
      return present(
        ctx,
        await (deviceAt === undefined ? taking(ctx) : ctx.as(ctx.caller, taking, steppedAt(ctx, whole, deviceAt))),
        reader,
      )
    }),
    handle(contract.takeSteps, async (ctx, { node, params, body }) => {
      const items: { caseId: string; done: boolean; why: LocalizedText | null }[] = []
      // Lock in a fixed order to avoid deadlocks between bulk requests.
      await ctx.query(
        sql`select id from cases.case where id = any(${body.cases.map(({ caseId }) => caseId)}::uuid[]) order by id for update`,
      )
      for (const { caseId, seen } of body.cases) {
        const why = await ctx
          .as(ctx.caller, async (part) => {
            const { whole, reader } = await readAt(part, services, node, caseId, true)
            if (whole.defined.steps[body.step]?.bulk !== true) throw new DomainError('WRONG_STATE')
            await take(
              part,
              services,
              whole,
              reader,
              entryOf(params.batchId, caseId),
              { step: body.step, answers: body.answers, seen },
              node,
            )
            return null
          })
          .catch((error: unknown) => {
            if (error instanceof DomainError) return error.sentence
            throw error
          })
        items.push({ caseId, done: why === null, why })
      }
      return { items }
    }),
  ]
}

/**
 * Finds the side on which the caller opens their own case. If that side is a named member, fills in the caller.
 * @throws DomainError NOT_ALLOWED
 */
async function asSelf(ctx: Context, opening: BodyOf<typeof contract.openMyCase>) {
  const { opens, sides } = definedIn(opening)
  const side = list(opens.by).find((name) => !isOffice(sides[name]))
  const stands = sides[side ?? '']
  if (side === undefined) throw new DomainError('NOT_ALLOWED')
  if (typeof stands !== 'object' || !('named' in stands)) return { opening, side }
  const self = await findSelf(ctx)
  if (self === undefined) throw forMembers()
  const answers = { ...opening.answers, [stands.named]: { memberId: self.memberId, name: self.name } }
  return { opening: { ...opening, answers }, side }
}

const forMembers = () =>
  validationError('INVALID', 'body.procedure', '这件事由党员向所在党支部申请。', 'Members ask their own branch for this.')

/**
 * Returns the caller's home branch.
 * @throws DomainError INVALID if the caller has none
 */
async function ownBranch(ctx: Context): Promise<Node> {
  const self = await findSelf(ctx)
  const [branch] = self === undefined ? [] : await findPlaces(ctx, [self.organisationId])
  if (branch !== undefined) return branch
  throw forMembers()
}

/** Derives a stable entry id, so that replaying a bulk request takes no step twice. */
const entryOf = (batchId: string, caseId: string): string => idOf(hashOf([batchId, caseId]))

/** Builds a lookup that returns the id of the case with this number, if the secret matches. */
const findBySecret =
  (services: Services, acts = false) =>
  async (ctx: Context, { params }: { params: { number: string } }, secret: string): Promise<string | undefined> => {
    const found = await ctx.find(sql<{ id: string }>`
      select id from cases.case where county = ${params.number.slice(0, 6)} and number = ${params.number}
        and secret_hash = any(${secretOf(services, params.number, secret)}::bytea[])`)
    return found?.id ?? findBySlip(ctx, services, params.number, secret, acts)
  }
