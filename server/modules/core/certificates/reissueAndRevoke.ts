/** Reissues (补发) and revokes (撤销) certificates. Both end the current edition. */
import { randomUUID } from 'node:crypto'
import { applyAutomaticStep, assertNotOwnCase, encryptAnswers } from '#modules/core/cases'
import { domainError, type Context, DomainError, notify, type Projection, type LocalizedText, type Services, sql } from '#platform'
import { findProcedure } from '#procedures/definitions'
import { ruleInteger, dayOf, nationalDefault } from '#rules'
import { type Certificate, findHoldingMemberId, isRefusedOrWithdrawn, putEdition, currentCertificateState } from './certificate.ts'

interface ChangeRequest {
  actId: string
  reason: string
}

type EndedState = 'REPLACED' | 'TAKEN_BACK'

const alreadyRevokedError = () => domainError('WRONG_STATE', '该证照已撤销。', 'This certificate has been revoked.')

/**
 * Returns the error that prevents a reissue now, if any.
 * @param byIssuer true for the issuing office, which may reissue any number of times
 */
export function findReissueError(ctx: Context, certificate: Certificate, byIssuer: boolean): DomainError | undefined {
  const state = currentCertificateState(ctx, certificate)
  if (certificate.whole.key === undefined) return new DomainError('ENDED')
  if (state === 'TAKEN_BACK') return alreadyRevokedError()
  if (state === 'EXPIRED')
    return domainError('WRONG_STATE', '已过有效期，不能补发，请重新申请。', 'This certificate has expired. Apply for a new one.')
  const maxReissues = ruleInteger('SVC-CERTIFICATE', 'reissues', nationalDefault)
  if (byIssuer || certificate.earlier.length < maxReissues) return undefined
  const { name } = certificate.issuer
  return domainError(
    'WRONG_STATE',
    `已补发${maxReissues}次，如需再次补发请联系${name}。`,
    `Already reissued ${maxReissues} times. Contact ${name} for another.`,
  )
}

/**
 * Replaces the current edition with a new one.
 * @throws DomainError WRONG_STATE, ENDED if the case was erased, ID_TAKEN
 */
export async function reissueEdition(ctx: Context, certificate: Certificate, request: ChangeRequest, byIssuer: boolean): Promise<void> {
  if (isReplay(certificate, request, 'REPLACED')) return
  const error = findReissueError(ctx, certificate, byIssuer)
  if (error !== undefined) throw error
  const { whole, present, issuer } = certificate
  await endEdition(ctx, certificate, request, 'REPLACED')
  await putEdition(ctx, whole, { edition: present.edition + 1, place: null, office: issuer.name, issuedAt: ctx.now.toISOString() })
  await notifyHolder(ctx, certificate, request, {
    title: { zh: '已补发', en: 'reissued' },
    body: { zh: '原证照已作废，请下载或打印新证照。', en: 'The original is void. Download or print the new certificate.' },
  })
}

/**
 * Revokes a certificate, and ends a case that is still open with its step 'takeBack'. Source: 行政许可法 69; for the remedies, 行政复议法
 * 20 and 行政诉讼法 46.
 * @throws DomainError WRONG_STATE, SAME_PERSON, ID_TAKEN
 */
export async function revokeCertificate(ctx: Context, keys: Services, certificate: Certificate, request: ChangeRequest): Promise<void> {
  if (isReplay(certificate, request, 'TAKEN_BACK')) return
  if (certificate.present.state !== 'VALID') throw alreadyRevokedError()
  await assertNotOwnCase(ctx, certificate.whole, true)
  await endEdition(ctx, certificate, request, 'TAKEN_BACK')
  await applyAutomaticStep(ctx, keys, certificate.whole, 'takeBack')
  await notifyHolder(ctx, certificate, request, {
    title: { zh: '已撤销', en: 'revoked' },
    body: {
      zh: '请查看理由和决定书。如不服，可在 60 日内申请行政复议，或在 6 个月内向人民法院起诉。',
      en: 'View the reason and decision. You may seek administrative review within 60 days or go to court within 6 months.',
    },
  })
}

/** Cancels (注销) a valid certificate whose holder has died, and tells a relative who had applied for it. The case must be locked. */
export async function cancelAfterDeath(ctx: Context, keys: Services, certificate: Certificate): Promise<void> {
  const request = { actId: randomUUID(), reason: '持证人已去世，证照注销。' }
  await endEdition(ctx, certificate, request, 'TAKEN_BACK')
  await applyAutomaticStep(ctx, keys, certificate.whole, 'takeBack')
  await notifyHolder(ctx, certificate, request, {
    title: { zh: '已注销', en: 'cancelled' },
    body: {
      zh: '持证人已登记去世。如有误，请联系发证单位。',
      en: 'Its holder is on record as deceased. If that is wrong, contact the issuing office.',
    },
  })
}

/**
 * Checks whether this request was already applied.
 * @throws DomainError ID_TAKEN if a different request used the id
 */
function isReplay({ whole, earlier, present }: Certificate, { actId, reason }: ChangeRequest, state: EndedState): boolean {
  const before = [...earlier, present].find((edition) => edition.actId === actId)
  if (before === undefined) return false
  if (before.state !== state || (whole.key !== undefined && before.reason !== reason)) throw new DomainError('ID_TAKEN')
  return true
}

async function endEdition(
  ctx: Context,
  { whole, present, issuer }: Certificate,
  { actId, reason }: ChangeRequest,
  state: EndedState,
): Promise<void> {
  const { county, id, key, applicantId } = whole
  await putEdition(ctx, whole, present)
  await ctx.query(sql`
    update certificates.edition set state = ${state}, ended_on = ${dayOf(ctx.now)}, act_id = ${actId}, reason = ${key === undefined ? null : encryptAnswers(key, actId, { reason })}
    where county = ${county} and case_id = ${id} and edition = ${present.edition}`)
  // An erased case has no key to encrypt the reason, so it goes into the audit log.
  const by = key === undefined ? { ...ctx.caller, purpose: reason } : ctx.caller
  const more = { person: applicantId ?? id, data: { edition: present.edition }, by }
  if (state === 'REPLACED') ctx.happened('certificates.certificate.reissued', { ...issuer, county }, id, more)
  else ctx.happened('certificates.certificate.takenBack', { ...issuer, county }, id, more)
}

/** Notifies the holder, unless they made the change. The reason is personal data, so it stays in the case. */
async function notifyHolder(
  ctx: Context,
  { whole, title }: Certificate,
  { actId }: ChangeRequest,
  message: { title: LocalizedText; body: LocalizedText },
): Promise<void> {
  const accounts = await ctx.query(sql<{ id: string }>`
    select id from platform.account where (person_id = ${whole.applicantId} or subject_id = ${findHoldingMemberId(whole) ?? null})
      and closed_at is null and id is distinct from ${ctx.caller.account?.id ?? null}`)
  await notify(
    ctx,
    accounts.map(({ id }) => ({
      accountId: id,
      kind: 'certificates.changed',
      title: { zh: `${title.zh}${message.title.zh}`, en: `${title.en}: ${message.title.en}` },
      body: message.body,
      because: { zh: '您是该证照的申请人或持有人。', en: 'You applied for or hold this certificate.' },
      href: `/cases/${whole.id}`,
      once: `certificates.changed:${whole.id}:${actId}`,
      insteadOf: `certificates.changed:${whole.id}`,
    })),
  )
}

/** Revokes the certificate of a case that ends as refused or withdrawn. The `cases` module notifies the holder. */
export const revocationProjection: Projection = {
  name: 'certificates.follow',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    const closed = await ctx.query(sql<{ county: string; id: string; procedure: string; version: number; state: string; closedOn: string }>`
      select distinct k.county, k.id, k.procedure, k.version, k.state, k.closed_on
      from unnest(${events.map(({ county }) => county)}::text[], ${events.map(({ subjectId }) => subjectId)}::uuid[]) as m(county, id)
      join certificates.edition e on e.county = m.county and e.case_id = m.id and e.state = 'VALID'
      join cases.case k on k.county = e.county and k.id = e.case_id and k.closed_on is not null`)
    for (const { county, id, procedure, version, state, closedOn } of closed) {
      if (!isRefusedOrWithdrawn(findProcedure(procedure, version)?.states[state]?.end)) continue
      await ctx.query(sql`
        update certificates.edition set state = 'TAKEN_BACK', ended_on = ${closedOn} where county = ${county} and case_id = ${id} and state = 'VALID'`)
    }
  },
  // Revocations are never undone.
  async reset() {},
}
