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
export interface Asking {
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

const of = (review: Review) => ristretto255_oprf.poprf(new TextEncoder().encode(aboutReview(review)))

/**
 * Creates a token request. The server sees only `blinded`.
 * @param publicKey the ballot box's key, which is the same for all voters
 */
export function askForToken(review: Review, publicKey: string): Asking {
  const input = crypto.getRandomValues(new Uint8Array(32))
  const { blind, blinded, tweakedKey } = of(review).blind(input, decode(publicKey))
  return { input: encode(input), blind: encode(blind), blinded: encode(blinded), tweakedKey: encode(tweakedKey) }
}

/** Adapts an existing token request to the key of a replacement ballot box. */
export const askAgain = (review: Review, asking: Asking, publicKey: string): Asking => ({
  ...asking,
  tweakedKey: encode(of(review).blind(decode(asking.input), decode(publicKey)).tweakedKey),
})

/**
 * Builds the token from the server's response. Returns undefined if the proof fails, which means that the server used a different key for
 * this voter.
 */
export function tokenOf(
  review: Review,
  { input, blind, blinded, tweakedKey }: Asking,
  { evaluated, proof }: { evaluated: string; proof: string },
): Token | undefined {
  const [own, answer, check] = [decode(input), decode(evaluated), decode(proof)]
  try {
    const output = of(review).finalize(own, decode(blind), answer, decode(blinded), check, decode(tweakedKey))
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
export async function sealBallot(rows: z.input<typeof BallotRows>, people: number, sealTo: { x: string; y: string }): Promise<string> {
  const text = JSON.stringify(rows).padEnd(people * lineLength + 1)
  return new CompactEncrypt(new TextEncoder().encode(text))
    .setProtectedHeader({ alg: 'ECDH-ES', enc: 'A256GCM' })
    .encrypt(await importJWK({ kty: 'EC', crv: 'P-256', ...sealTo }, 'ECDH-ES'))
}
