/** Validation, masking and encryption of identity and phone numbers. They are searchable only by exact match. */
import { checkIdentityNumber, maskIdentity, maskPhone } from '#rules'
import { DomainError, type Secrets } from '#platform'

/**
 * Validates an identity number and returns its stored form (upper-case X). Source: GB 11643-1999.
 * @throws DomainError IDENTITY_NUMBER_INVALID with the reason
 */
export function parseIdentityNumber(number: string): string {
  const upper = number.toUpperCase()
  const verdict = checkIdentityNumber(upper)
  if (!verdict.ok) {
    throw new DomainError('IDENTITY_NUMBER_INVALID', {
      status: 400,
      sentence: verdict.reason,
      fields: [{ path: 'body.identityNumber', message: `${verdict.reason.zh} / ${verdict.reason.en}` }],
    })
  }
  return upper
}

export function encryptPersonalNumbers(secrets: Secrets, identity: string, phone: string | null) {
  return {
    identitySealed: secrets.seal(identity),
    identityHash: secrets.lookup('identity', identity),
    identityMasked: maskIdentity(identity),
    phoneSealed: phone === null ? null : secrets.seal(phone),
    phoneHash: phone === null ? null : secrets.lookup('phone', phone),
    phoneMasked: maskPhone(phone),
  }
}
