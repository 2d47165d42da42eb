/** What makes a ballot nobody's: a token that the platform cannot recognise. */
import { ristretto255_oprf } from '@noble/curves/ed25519.js'
import { CompactEncrypt, importJWK } from 'jose'
import { decode, encode } from 'jose/base64url'
import type { z } from 'zod'
import { aboutReview, type BallotRows } from '#contract/party-life/ballots'

interface Review {
  organisationId: string
  year: string
}

/** What the phone keeps to itself until the platform has answered; all base64url. */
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

/** Half of the output proves enough. */
const outputBytes = 32

const of = (review: Review) => ristretto255_oprf.poprf(new TextEncoder().encode(aboutReview(review)))

/** Begins to ask for a token; `blinded` is all the platform gets to see. @param publicKey the one that everybody is given */
export function askForToken(review: Review, publicKey: string): Asking {
  const input = crypto.getRandomValues(new Uint8Array(32))
  const { blind, blinded, tweakedKey } = of(review).blind(input, decode(publicKey))
  return { input: encode(input), blind: encode(blind), blinded: encode(blinded), tweakedKey: encode(tweakedKey) }
}

/** Asks again with the same question, of a box that took the place of a lost one and has a key of its own. */
export const askAgain = (review: Review, asking: Asking, publicKey: string): Asking => ({
  ...asking,
  tweakedKey: encode(of(review).blind(decode(asking.input), decode(publicKey)).tweakedKey),
})

/** Makes the token of what the platform answered; undefined when it used another key for this phone than for all others. */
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

/** Characters of the longest line, with its comma. */
const lineLength = 82

/** Seals a ballot to the box. @param people on the roster: whoever abstains sends as much as the others */
export async function sealBallot(rows: z.input<typeof BallotRows>, people: number, sealTo: { x: string; y: string }): Promise<string> {
  const text = JSON.stringify(rows).padEnd(people * lineLength + 1)
  return new CompactEncrypt(new TextEncoder().encode(text))
    .setProtectedHeader({ alg: 'ECDH-ES', enc: 'A256GCM' })
    .encrypt(await importJWK({ kty: 'EC', crv: 'P-256', ...sealTo }, 'ECDH-ES'))
}
