/** What strangers get: the signed certificate, the keys, and the status lists (docs/certificates.md). */
import { readShown, type CaseDetail } from '#modules/core/cases'
import { certificateStatus, kidOf, signCertificate, type Signer, signStatusesTwin } from '#pass'
import { type Context, DomainError, type Services, sql } from '#platform'
import { addDays, count, nationalDefault } from '#rules'
import { type Certificate, type Edition, findCertificate, holdCase, putEdition } from './certificate.ts'

type Keys = Pick<Services, 'secrets'>

/** Places in one status list: whoever fetches it does not tell which of so many certificates they hold. */
const listPlaces = 32_768

const issuerAt = (origin: string): string => `${origin}/certificates`
const listAt = (origin: string, county: string, list: number): string => `${issuerAt(origin)}/${county}/${list}`
const startOf = (day: string): Date => new Date(`${day}T00:00:00+08:00`)

async function signerOf({ secrets }: Keys): Promise<Signer> {
  const [newest] = secrets.certificates
  if (newest === undefined) throw new Error('no pair to sign certificates with')
  const jwk = newest.privateKey.export({ format: 'jwk' }) as JsonWebKey
  const privateKey = await crypto.subtle.importKey('jwk', jwk, { name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign'])
  return { kid: await kidOf(newest.publicKey), privateKey }
}

/** Every key of the key file counts, until it is dropped there. */
export async function publicKeys({ secrets }: Keys, origin: string) {
  const keys = secrets.certificates.map(async ({ publicKey }) => ({ ...publicKey, kid: await kidOf(publicKey), alg: 'ES256' }))
  return { issuer: issuerAt(origin), jwks: { keys: await Promise.all(keys) } }
}

/** What its paper says beside the case. */
export interface HandedOut extends Omit<Certificate, 'whole'> {
  /** The page that verifies it, with the signed text after `#`; null once it was taken back. */
  address: string | null
}

/**
 * The certificate of a case for its paper, signed with the key of today. Its first edition is written down when it is first handed out.
 * @param shown a case that the caller may read @throws DomainError NOT_FOUND when it has given none
 */
export async function handOut(ctx: Context, services: Keys, shown: Pick<CaseDetail, 'county' | 'id'>, origin: string): Promise<HandedOut> {
  await holdCase(ctx, shown.id)
  const found = await findCertificate(ctx, await readShown(ctx, services, shown))
  if (found === undefined) throw new DomainError('NOT_FOUND')
  const { whole, ...certificate } = found
  const { title, holder, validFrom, validUntil, present } = certificate
  if (present.state !== 'VALID') return { ...certificate, address: null }
  const place = await putEdition(ctx, whole, present)
  const content = {
    issuer: issuerAt(origin),
    title: title.zh,
    name: holder,
    office: present.office,
    number: whole.number,
    edition: present.edition,
    issuedAt: new Date(present.issuedAt),
    validFrom: startOf(validFrom),
    expiresAt: validUntil === null ? null : startOf(addDays(validUntil, 1)),
    status: { index: place % listPlaces, uri: listAt(origin, whole.county, Math.floor(place / listPlaces)) },
  }
  return { ...certificate, address: `${origin}/verify/certificate#${await signCertificate(content, await signerOf(services))}` }
}

/** One status list as it stands now; it reads only the editions that have ended. @throws DomainError NOT_FOUND for a list that nothing is in */
export async function signList(
  ctx: Context,
  services: Keys,
  { county, list }: { county: string; list: number },
  origin: string,
): Promise<string> {
  const first = list * listPlaces
  const [ended] = await Promise.all([
    ctx.query(sql<{ place: number; state: Edition['state'] }>`
      select place, state from certificates.edition where county = ${county} and place >= ${first} and place < ${first + listPlaces} and state <> 'VALID'`),
    ctx.get(sql`select from certificates.edition where county = ${county} and place = ${first}`),
  ])
  const statuses = new Uint8Array(listPlaces)
  for (const { place, state } of ended) statuses[place - first] = certificateStatus[state]
  const expiresAt = new Date(ctx.now.getTime() + count('SVC-CERTIFICATE', 'listDays', nationalDefault) * 86_400_000)
  return signStatusesTwin({ uri: listAt(origin, county, list), issuedAt: ctx.now, expiresAt, statuses }, await signerOf(services))
}
