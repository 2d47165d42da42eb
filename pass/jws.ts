/** JWS (RFC 7515) with ES256, for certificates and the JWT forms (“twins”) of passes and status lists. */
import { fromBase64url, toBase64url } from './base64url.ts'
import { pointOf, signing, verifyingKey } from './keys.ts'

export const encode = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text)
export const part = (value: unknown): string => toBase64url(encode(JSON.stringify(value)))

export async function signJws(header: object, payload: object, key: CryptoKey): Promise<string> {
  const text = `${part(header)}.${part(payload)}`
  return `${text}.${toBase64url(new Uint8Array(await crypto.subtle.sign(signing, key, encode(text))))}`
}

/** A published public key with its id. */
export type NamedKey = JsonWebKey & { kid: string }

function decodeJsonObject(text: string): Record<string, unknown> {
  try {
    return { ...(JSON.parse(new TextDecoder().decode(fromBase64url(text))) as object) }
  } catch {
    return {}
  }
}

/** Verifies a JWS and returns its payload. Returns undefined unless it has this `typ` and one of the keys signed it. */
export async function openJws(text: string, typ: string, keys: readonly NamedKey[]): Promise<Record<string, unknown> | undefined> {
  const [head = '', payload = '', encodedSignature = '', ...more] = text.split('.')
  const header = decodeJsonObject(head)
  const key = keys.find(({ kid }) => kid === header['kid'])
  const signature = fromBase64url(encodedSignature)
  if (key === undefined || signature === undefined || more.length > 0 || header['alg'] !== 'ES256' || header['typ'] !== typ)
    return undefined
  // Require canonical base64url: the last character has four unused bits, so different texts could carry the same signature.
  if (toBase64url(signature) !== encodedSignature) return undefined
  const isValid = await crypto.subtle.verify(signing, await verifyingKey(pointOf(key)), signature, encode(`${head}.${payload}`))
  return isValid ? decodeJsonObject(payload) : undefined
}
