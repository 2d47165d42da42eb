/** The pass: issued by the home committee, bound to a phone by the member, printed by the branch. */
import { randomInt } from 'node:crypto'
import type * as contract from '#contract/party-life/passes'
import type { BodyOf } from '#contract/operation'
import { kidOf } from '#pass'
import { domainError, type Context, DomainError, insert, type Node, type Secrets, sql, validationError } from '#platform'
import { dayOf, type FloatTransition, passValidUntil } from '#rules'
import { type Copy, revokeCopies, findCopy, type PassWithHolder, createPassCopy, setCopiesSuspended } from './copies.ts'
import { getIssuerSigner } from './keys.ts'
import { findOwnRegistration, getRegistrationAt } from './parties.ts'
import { recordRegistrationEvent, type StoredRegistration } from './rows.ts'

/** Generates a random, hard-to-guess number that can be read aloud at a door or counter. */
export const generatePassNumber = (county: string) =>
  `${county}-${String(randomInt(10_000)).padStart(4, '0')}-${String(randomInt(10_000)).padStart(4, '0')}`

/**
 * Issues a pass and closes the previous one. The committee must have a signing key.
 * @returns the last day of validity
 * @throws DomainError ENDED, ISSUER_KEY_NEEDED
 */
export async function issuePass(
  ctx: Context,
  secrets: Secrets,
  committee: Node,
  registration: StoredRegistration,
  passId: string,
  issuedOn: string,
): Promise<string> {
  if (committee.ended) throw new DomainError('ENDED')
  await getIssuerSigner(ctx, secrets, committee)
  const { county, id, memberId } = registration
  await updatePassState(ctx, registration, { side: 'HOME_COMMITTEE', pass: 'CLOSED' }, '换发')
  const validUntil = passValidUntil(issuedOn, county)
  const decided = { issuerId: committee.id, state: 'ACTIVE', issuedOn, validUntil }
  await ctx.query(
    insert('floating.pass', { county, id: passId, number: generatePassNumber(county), registrationId: id, memberId, ...decided }),
  )
  return validUntil
}

/** Records the host as co-signer of the pass when the member reports in. */
export const coSign = (ctx: Context, { county, id }: StoredRegistration, host: Node, on: string): Promise<unknown> =>
  ctx.query(sql`
    update floating.pass set co_signed_id = ${host.id}, co_signed_on = ${on} where county = ${county} and registration_id = ${id} and state = 'ACTIVE'`)

/**
 * Applies a step's effect to the pass and its copies. Verifiers see the change with the next status list.
 * @param note stored as the reason if the home committee takes the step
 */
export async function updatePassState(
  ctx: Context,
  { county, id }: StoredRegistration,
  { side, pass }: Pick<FloatTransition, 'side' | 'pass'>,
  note: string,
): Promise<void> {
  if (pass === null) return
  const isCommitteeDecision = side === 'HOME_COMMITTEE'
  // Finding a lost member resumes the pass, unless the committee itself suspended it.
  const mayResume =
    isCommitteeDecision || pass !== 'ACTIVE'
      ? sql`true`
      : sql`(select e.action from floating.entry e where e.county = ${county} and e.registration_id = ${id}
          and e.action in ('ISSUE', 'SUSPEND', 'RESUME') order by e.at desc limit 1) is distinct from 'SUSPEND'`
  const rows = await ctx.query(sql<{ id: string }>`
    update floating.pass set state = ${pass}, reason = ${isCommitteeDecision ? note : sql`reason`}
    where county = ${county} and registration_id = ${id} and state in ('ACTIVE', 'SUSPENDED') and state <> ${pass} and ${mayResume} returning id`)
  for (const { id: passId } of rows) {
    if (pass === 'CLOSED' || pass === 'REVOKED') await revokeCopies(ctx, county, passId)
    else await setCopiesSuspended(ctx, county, passId, pass === 'SUSPENDED')
  }
}

const lockCurrentPass = (ctx: Context, county: string, registrationId: string): Promise<(PassWithHolder & { state: string }) | undefined> =>
  ctx.find(sql<PassWithHolder & { state: string }>`
    select p.county, p.id as "passId", p.issuer_id, p.valid_until, r.name, r.organisation_id as "homeId", p.state
    from floating.pass p join floating.registration r on r.county = p.county and r.id = p.registration_id
    where p.county = ${county} and p.registration_id = ${registrationId} and p.state in ('ACTIVE', 'SUSPENDED') for update of p`)

const noUsablePassError = () =>
  domainError('WRONG_STATE', '活动证未发放、已暂停或已到期，请联系支部。', 'No valid pass. Contact your branch.')

/**
 * Binds the caller's pass to the phone that holds this key, and revokes the previous phone copy.
 * @throws DomainError WRONG_STATE, ID_TAKEN
 */
export async function bindOwnPass(
  ctx: Context,
  secrets: Secrets,
  copyId: string,
  key: BodyOf<typeof contract.bindPass>,
  origin: string,
): Promise<Copy> {
  const registration = await findOwnRegistration(ctx)
  const pass = registration === undefined ? undefined : await lockCurrentPass(ctx, registration.county, registration.id)
  if (registration === undefined || pass?.state !== 'ACTIVE' || pass.validUntil < dayOf(ctx.now)) throw noUsablePassError()
  const thumbprint = await kidOf(key).catch(() => {
    throw validationError('INVALID', 'body.x', '公钥不符合 P-256 要求，请重新生成。', 'Invalid P-256 public key. Generate a new one.')
  })
  const existing = await findCopy(ctx, pass, copyId, thumbprint)
  if (existing !== undefined) return existing
  await revokeCopies(ctx, pass.county, pass.passId, 'PHONE')
  const copy = await createPassCopy(ctx, secrets, pass, copyId, key, origin)
  recordRegistrationEvent(ctx, registration, 'floating.registration.passBound', { passId: pass.passId })
  return copy
}

/**
 * Creates a paper copy for a member without a phone.
 * @throws DomainError WRONG_STATE
 */
export async function printCopy(ctx: Context, secrets: Secrets, node: Node, registrationId: string, copyId: string, origin: string) {
  const registration = await getRegistrationAt(ctx, node, registrationId, true)
  const pass = await lockCurrentPass(ctx, registration.county, registration.id)
  if (pass?.state !== 'ACTIVE' || pass.validUntil < dayOf(ctx.now)) throw noUsablePassError()
  const copy = (await findCopy(ctx, pass, copyId, null)) ?? (await createPassCopy(ctx, secrets, pass, copyId, null, origin))
  recordRegistrationEvent(ctx, registration, 'floating.registration.passPrinted', { passId: pass.passId })
  return { copy, registration, pass }
}
