import { getCaseFile, getMyCaseFile } from '#contract/core/caseDocuments'
import { previewVoidStep, voidStep } from '#contract/core/caseCorrections'
import * as contract from '#contract/core/cases'
import { getCaseListLayout } from '#contract/core/caseListLayout'
import * as counter from '#contract/core/counter'
import { getProcedure, listProcedures } from '#contract/core/procedures'
import type { BodyOf, Operation, ReturnsOf } from '#contract/operation'
import * as shown from '#contract/core/publicCases'
import { toPinyin } from '#modules/directory/areas'
import {
  type Call,
  type Context,
  DomainError,
  handle,
  type RouteHandler,
  handleAuditedRead,
  handleWithSecret,
  hashOf,
  uuidFromHash,
  type Node,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import { getAgencyAreaCode, findPlaces } from '#modules/directory/agencies'
import { holds, isAgency } from '#contract/roles'
import { findOwnMember } from '#modules/directory/members'
import { ensureOwnPerson, declareIdentityNumber } from '#modules/directory/persons'
import { type Answers, getAttachedFiles, isOffice, isOfOrganisation, list, getPersonAnswers } from '#procedures'
import { findItem, findProcedure, proceduresForZone } from '#procedures/definitions'
import { dayOf } from '#rules'
import { getProvince } from '#modules/directory/provisions'
import { findStepHooks } from './workflow/stepHooks.ts'
import {
  findBySlip,
  resolveCaseNumber,
  readOfficeCaseOrMerged,
  receiveAtCounter,
  assertNoDuplicateCase,
  resolveStepTime,
} from './counter.ts'
import { eraseCase } from './storage/erase.ts'
import { assertRetentionOver } from './storage/retention.ts'
import { getProcedureGuide, summarizeProcedure } from './guide.ts'
import { isOwnCase, listOwnCases } from './personCases.ts'
import { getListLayout } from './lists/layout.ts'
import { listFilteredCases } from './lists/table.ts'
import { assertNotOwnCase } from './workflow/validateStep.ts'
import { putLease, hashCaseSecret } from './numbers.ts'
import { getRequestedProcedure, validateOpeningForm, createCase, findReplayedCase } from './open.ts'
import { mayReadOpening, serializeCase, visibleAnswers, omitExcludedAccounts } from './serialize.ts'
import { listOpenable, findOpeningSide } from './openable.ts'
import { applicantReader, asMember, officeReader, personalReader, fileSubjectId } from './workflow/parties.ts'
import { getPublicCase, listChoices, listPublicCases } from './publicCases.ts'
import { withFormLink } from './reporting/requestNotice.ts'
import { readOfficeCase, performStep } from './workflow/takeStep.ts'
import { previewVoiding, voidOwnStep } from './workflow/voidStep.ts'
import { latestAnswers, readCaseDetail, type CaseDetail } from './caseDetail.ts'

type Case = ReturnsOf<typeof contract.getMyCase>
type Opening = BodyOf<typeof contract.openMyCase>

/** Lists the procedures offered in a zone. Service items are left out, because they have their own catalogue. */
const listOfferedProcedures = (zone: Services['zone']) =>
  proceduresForZone(zone)
    .filter(({ code, sealed }) => sealed !== true && findProcedure(code) !== undefined)
    .map((defined) => {
      const { pinyin, initials } = toPinyin(defined.words.zh)
      return { ...summarizeProcedure(defined), spelt: `${pinyin} ${initials}` }
    })

export function routes(services: Services): RouteHandler[] {
  let offered: ReturnType<typeof listOfferedProcedures> | undefined
  /**
   * Runs `work` with row-level access to the caller's person record, which is created on their first application. Uses the member post for
   * a party organisation's procedure. Otherwise keeps the current post, in which the caller saw the item that the case is about.
   */
  const asPerson = async <T>(ctx: Context, opening: Opening, work: (ownCtx: Context, personId: string) => Promise<T>): Promise<T> => {
    const { id } = await ensureOwnPerson(ctx, services)
    const caller = isOfOrganisation(getRequestedProcedure(opening)) ? asMember(ctx.caller) : ctx.caller
    return ctx.as({ ...caller, account: { ...ctx.account, personId: id } }, (ownCtx) => work(ownCtx, id))
  }

  /** Loads a case in which the caller is the applicant or is named. */
  const readOwn = (ctx: Context, caseId: string, lock = false) =>
    readCaseDetail(ctx, services, sql`k.id = ${caseId} and ${isOwnCase(ctx)}`, lock)

  /**
   * Audits a replayed request as a read: it changes nothing but still returns the current case.
   * @throws DomainError NOT_FOUND
   */
  async function auditReplay(ctx: Context, detail: CaseDetail): Promise<void> {
    if (await findStepHooks(ctx, detail.procedure)?.isApart?.(ctx, detail)) throw new DomainError('NOT_FOUND')
    await auditOfficeRead(ctx, contract.getCase, detail)
  }

  /** Opens a case in the office's own name. An agency can also open one that concerns its area. */
  async function openAt(ctx: Context, node: Node, id: string, input: BodyOf<typeof contract.openCase>): Promise<Case> {
    const { defined } = validateOpeningForm(input)
    const organisation = isOfOrganisation(defined) ? node : null
    const areaCode = organisation === null && isAgency(node) ? (input.areaCode ?? (await getAgencyAreaCode(ctx, node.id))) : undefined
    const side = await findOpeningSide(ctx, node, defined, areaCode)
    if (side === undefined) throw new DomainError('NOT_ALLOWED')
    const opening = areaCode === undefined ? input : { ...input, areaCode }
    const newCase = { id, side, applicantId: null, opening }
    const existing = await findReplayedCase(ctx, services, newCase)
    const detail = existing ?? (await createCase(ctx, services, { ...newCase, at: node, organisation }))
    if (detail.rows[0]?.nodeId !== node.id) throw new DomainError('ID_TAKEN')
    if (existing !== undefined) await auditReplay(ctx, detail)
    return serializeCase(ctx, detail, officeReader(ctx, detail, node, []))
  }

  /**
   * Sends a file, if it is attached to answers that the reader can see.
   * @throws DomainError NOT_FOUND
   */
  async function sendAttachment(
    ctx: Context,
    answer: Call<Operation>['answer'],
    answers: readonly Answers[],
    fileId: string,
  ): Promise<void> {
    const file = answers.flatMap(getAttachedFiles).find((one) => one.fileId === fileId)
    if (file === undefined) throw new DomainError('NOT_FOUND')
    answer.kept(await services.files.openHeld(ctx, fileId), file.name)
  }

  async function auditOfficeRead(ctx: Context, operation: Operation, detail: CaseDetail) {
    ctx.audit({ operation: operation.id, county: detail.county, subjectId: detail.applicantId ?? fileSubjectId(detail) ?? null, rows: 1 })
    await findStepHooks(ctx, detail.procedure)?.seen?.(ctx, services, detail)
  }

  return [
    handle(listProcedures, async (ctx) => {
      const province = (await getProvince(ctx)).code
      offered ??= listOfferedProcedures(services.zone)
      return { items: offered.filter(({ code }) => (findProcedure(code)?.province ?? province) === province) }
    }),
    handle(contract.listOpenable, async (ctx, { node }) => ({ codes: await listOpenable(ctx, node) })),
    handle(getProcedure, (_ctx, { params, query }) => {
      // A case names its version, so a stored case of an example item still opens outside the demo.
      if (!services.demo && query.version === undefined && findItem(params.code)?.example === true) throw new DomainError('NOT_FOUND')
      return Promise.resolve(getProcedureGuide(params.code, query.version))
    }),
    handle(getCaseListLayout, (_ctx, { params }) => {
      const defined = findProcedure(params.code)
      if (defined === undefined) throw new DomainError('NOT_FOUND')
      return Promise.resolve(getListLayout(defined))
    }),
    handle(shown.listShown, (ctx, { query }) => listPublicCases(ctx, services, query)),
    handle(shown.getShown, async (ctx, { params }) => withFormLink(ctx, await getPublicCase(ctx, services, params.caseId))),
    handle(shown.getShownFile, async (ctx, { params, answer }) => {
      const { forms } = await getPublicCase(ctx, services, params.caseId)
      await sendAttachment(ctx, answer, Object.values(forms), params.fileId)
    }),
    handle(shown.listChoices, (ctx, { params, query }) => listChoices(ctx, services, params, query)),
    handle(contract.listMyCases, (ctx) => listOwnCases(ctx, services)),
    handle(contract.openMyCase, (ctx, { params, body }) =>
      asPerson(ctx, body, async (ownCtx, personId): Promise<Case> => {
        const { opening, side } = await prepareOwnOpening(ownCtx, body)
        const { defined } = validateOpeningForm(opening)
        const newCase = { id: params.caseId, side, applicantId: defined.sides[side] === 'applicant' ? personId : null, opening }
        const existing = await findReplayedCase(ownCtx, services, newCase)
        if (existing === undefined) await assertNoDuplicateCase(ownCtx, services, newCase.id, opening)
        const organisation = isOfOrganisation(defined) ? await getOwnBranch(ownCtx) : null
        const detail = existing ?? (await createCase(ownCtx, services, { ...newCase, at: null, organisation }))
        const self = getPersonAnswers(body.answers).find(([, { name }]) => name === ownCtx.account.name)?.[1]
        if (existing === undefined && self !== undefined) await declareIdentityNumber(ownCtx, services, personId, self.identityNumber)
        return serializeCase(ownCtx, detail, personalReader(ownCtx, detail))
      }),
    ),
    handle(contract.getMyCase, async (ctx, { params }) => {
      const detail = await readOwn(ctx, params.caseId)
      return serializeCase(ctx, detail, personalReader(ctx, detail))
    }),
    handle(getMyCaseFile, async (ctx, { params, answer }) => {
      const detail = await readOwn(ctx, params.caseId)
      await sendAttachment(ctx, answer, visibleAnswers(detail, personalReader(ctx, detail)), params.fileId)
    }),
    handle(getCaseFile, async (ctx, { node, params, answer }) => {
      const { whole, reader } = await readOfficeCase(ctx, services, node, params.caseId)
      await auditOfficeRead(ctx, contract.getCase, whole)
      await sendAttachment(ctx, answer, visibleAnswers(whole, reader), params.fileId)
    }),
    handle(contract.moveMyCase, (ctx, { params, body }) =>
      ctx.as(asMember(ctx.caller), async (ownCtx) => {
        const detail = await readOwn(ownCtx, params.caseId, true)
        const next = await performStep(ownCtx, services, detail, personalReader(ownCtx, detail), params.entryId, body, null)
        return serializeCase(ownCtx, next, personalReader(ownCtx, next))
      }),
    ),
    handleWithSecret(contract.followCase, services, findBySecret(services), async (ctx) => {
      const detail = await readCaseDetail(ctx, services, sql`k.id = ${ctx.caller.record}`)
      return serializeCase(ctx, detail, { ...applicantReader(detail), bySecret: true })
    }),
    handleWithSecret(contract.takeFollowedStep, services, findBySecret(services, true), async (ctx, { params, body }) => {
      const detail = await readCaseDetail(ctx, services, sql`k.id = ${ctx.caller.record}`, true)
      const next = await performStep(ctx, services, detail, applicantReader(detail), params.entryId, body, null)
      return serializeCase(ctx, next, { ...applicantReader(next), bySecret: true })
    }),
    handleAuditedRead(contract.listCases, services, async (ctx, { node, query }) =>
      listFilteredCases(ctx, services, node, query.q === undefined ? query : { ...query, q: await resolveCaseNumber(ctx, query.q) }),
    ),
    handle(counter.getCounterKey, (_ctx, { node }) =>
      Promise.resolve({ key: services.secrets.lookups('counter key', node.id)[0]?.toString('base64') ?? '' }),
    ),
    handle(counter.putLease, (ctx, { node, params, body }) => putLease(ctx, node, params.leaseId, body.count)),
    handle(contract.openCase, async (ctx, { node, params, body }) => {
      // Validate first, so that no person record is created for an invalid form.
      const { defined } = validateOpeningForm(body)
      const { opens, sides } = defined
      if (isOfOrganisation(defined) || list(opens.by).some((name) => isOffice(sides[name]))) return openAt(ctx, node, params.caseId, body)
      if (!isAgency(node) || defined.voluntary === true) throw new DomainError('NOT_ALLOWED')
      const newCase = { id: params.caseId, side: list(defined.opens.by)[0] ?? '', opening: body }
      const detail = await receiveAtCounter(ctx, services, node, newCase)
      return serializeCase(ctx, detail, officeReader(ctx, detail, node, []))
    }),
    handle(contract.getCase, async (ctx, { node, params }) => {
      const { whole, reader } = await readOfficeCaseOrMerged(ctx, services, node, params.caseId)
      await auditOfficeRead(ctx, contract.getCase, whole)
      return serializeCase(ctx, whole, reader)
    }),
    handle(contract.revealCase, async (ctx, { node, params }) => {
      const { whole, reader } = await readOfficeCase(ctx, services, node, params.caseId)
      if (!mayReadOpening(whole, reader)) throw new DomainError('NOT_ALLOWED')
      if (fileSubjectId(whole) !== undefined && !holds(ctx.post.role, 'reveal:member')) throw new DomainError('NOT_ALLOWED')
      await auditOfficeRead(ctx, contract.revealCase, whole)
      return { answers: omitExcludedAccounts(whole, latestAnswers(whole.defined, whole.rows)) }
    }),
    handle(contract.eraseCase, async (ctx, { node, params }) => {
      const { whole, reader } = await readOfficeCase(ctx, services, node, params.caseId, true)
      if (reader.keeps !== true) throw new DomainError('NOT_FOUND')
      if (whole.closedOn === null || whole.key === undefined) throw new DomainError('WRONG_STATE')
      await assertNotOwnCase(ctx, whole, true)
      assertRetentionOver(whole, dayOf(ctx.now))
      return { gone: await eraseCase(ctx, services, whole) }
    }),
    handle(contract.takeStep, async (ctx, { node, params, body }) => {
      const { deviceAt } = body
      const { whole, reader } = await readOfficeCaseOrMerged(ctx, services, node, params.caseId, true)
      if (whole.rows.some(({ id }) => id === params.entryId)) await auditReplay(ctx, whole)
      const taking = (on: Context) => performStep(on, services, whole, reader, params.entryId, body, node)
      return serializeCase(
        ctx,
        await (deviceAt === undefined ? taking(ctx) : ctx.as(ctx.caller, taking, resolveStepTime(ctx, whole, deviceAt))),
        reader,
      )
    }),
    handle(previewVoidStep, async (ctx, { node, params }) =>
      previewVoiding(ctx, services, await readOfficeCase(ctx, services, node, params.caseId), params.entryId),
    ),
    handle(voidStep, async (ctx, { node, params, body }) => {
      const read = await readOfficeCase(ctx, services, node, params.caseId, true)
      const next = await voidOwnStep(ctx, services, read, params.entryId, body.reason)
      await auditOfficeRead(ctx, next === read.whole ? contract.getCase : voidStep, next)
      return serializeCase(ctx, next, read.reader)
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
            const { whole, reader } = await readOfficeCase(part, services, node, caseId, true)
            if (whole.defined.steps[body.step]?.bulk !== true) throw new DomainError('WRONG_STATE')
            await performStep(
              part,
              services,
              whole,
              reader,
              bulkEntryId(params.batchId, caseId),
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
async function prepareOwnOpening(ctx: Context, opening: BodyOf<typeof contract.openMyCase>) {
  const { opens, sides } = getRequestedProcedure(opening)
  const side = list(opens.by).find((name) => !isOffice(sides[name]))
  const sideDefinition = sides[side ?? '']
  if (side === undefined) throw new DomainError('NOT_ALLOWED')
  if (typeof sideDefinition !== 'object' || !('named' in sideDefinition)) return { opening, side }
  const self = await findOwnMember(ctx)
  if (self === undefined) throw membersOnlyError()
  const answers = { ...opening.answers, [sideDefinition.named]: { memberId: self.memberId, name: self.name } }
  return { opening: { ...opening, answers }, side }
}

const membersOnlyError = () =>
  validationError('INVALID', 'body.procedure', '该事项须由党员向所在党支部申请。', 'Members must apply to their own branch.')

/**
 * Returns the caller's home branch.
 * @throws DomainError INVALID if the caller has none
 */
async function getOwnBranch(ctx: Context): Promise<Node> {
  const self = await findOwnMember(ctx)
  const [branch] = self === undefined ? [] : await findPlaces(ctx, [self.organisationId])
  if (branch !== undefined) return branch
  throw membersOnlyError()
}

/** Derives a stable entry id, so that replaying a bulk request takes no step twice. */
const bulkEntryId = (batchId: string, caseId: string): string => uuidFromHash(hashOf([batchId, caseId]))

/** Builds a lookup that returns the id of the case with this number, if the secret matches. */
export const findBySecret =
  (services: Services, forWrite = false) =>
  async (ctx: Context, { params }: { params: { number: string } }, secret: string): Promise<string | undefined> => {
    const found = await ctx.find(sql<{ id: string }>`
      select id from cases.case where county = ${params.number.slice(0, 6)} and number = ${params.number}
        and secret_hash = any(${hashCaseSecret(services, params.number, secret)}::bytea[])`)
    return found?.id ?? findBySlip(ctx, services, params.number, secret, forWrite)
  }
