/** Ballot anonymity: blinded (POPRF) tokens that the server cannot link to a voter, and ballot encryption. */
import { ristretto255_oprf } from '@noble/curves/ed25519.js'
import { CompactEncrypt, importJWK } from 'jose'
import { decode, encode } from 'jose/base64url'
import type { z } from 'zod'
import { aboutReview, type BallotRows } from '#contract/party-life/ballots'

interface Review {
  organisationId: string
  year: string
}

/** The state of a token request, kept on the device until the server responds. All values are base64url. */
export interface TokenRequest {
  input: string
  blind: string
  blinded: string
  tweakedKey: string
}

export interface Token {
  input: string
  output: string
}

/** Half of the POPRF output is enough to prove a token. */
const outputBytes = 32

const createPoprf = (review: Review) => ristretto255_oprf.poprf(new TextEncoder().encode(aboutReview(review)))

/**
 * Creates a token request. The server sees only `blinded`.
 * @param publicKey the ballot box's key, which is the same for all voters
 */
export function createTokenRequest(review: Review, publicKey: string): TokenRequest {
  const input = crypto.getRandomValues(new Uint8Array(32))
  const { blind, blinded, tweakedKey } = createPoprf(review).blind(input, decode(publicKey))
  return { input: encode(input), blind: encode(blind), blinded: encode(blinded), tweakedKey: encode(tweakedKey) }
}

/** Adapts an existing token request to the key of a replacement ballot box. */
export const rekeyTokenRequest = (review: Review, request: TokenRequest, publicKey: string): TokenRequest => ({
  ...request,
  tweakedKey: encode(createPoprf(review).blind(decode(request.input), decode(publicKey)).tweakedKey),
})

/**
 * Builds the token from the server's response. Returns undefined if the proof fails, which means that the server used a different key for
 * this voter.
 */
export function finalizeToken(
  review: Review,
  { input, blind, blinded, tweakedKey }: TokenRequest,
  { evaluated, proof }: { evaluated: string; proof: string },
): Token | undefined {
  const [inputBytes, evaluatedBytes, proofBytes] = [decode(input), decode(evaluated), decode(proof)]
  try {
    const output = createPoprf(review).finalize(inputBytes, decode(blind), evaluatedBytes, decode(blinded), proofBytes, decode(tweakedKey))
    return { input, output: encode(output.subarray(0, outputBytes)) }
  } catch {
    return undefined
  }
}

/** Length of the longest JSON row, including its comma. */
const lineLength = 82

/**
 * Encrypts a ballot to the ballot box's key.
 * @param people roster size, used to pad the ballot so that abstentions do not change its length
 */
export async function encryptBallot(rows: z.input<typeof BallotRows>, people: number, sealTo: { x: string; y: string }): Promise<string> {
  const text = JSON.stringify(rows).padEnd(people * lineLength + 1)
  return new CompactEncrypt(new TextEncoder().encode(text))
    .setProtectedHeader({ alg: 'ECDH-ES', enc: 'A256GCM' })
    .encrypt(await importJWK({ kty: 'EC', crv: 'P-256', ...sealTo }, 'ECDH-ES'))
}
