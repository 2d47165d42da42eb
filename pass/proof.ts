/** The holder's proof of possession: the bound phone signs the pass together with the current time. */
import { type Bytes, must, read, secondsOf, write } from './cbor.ts'
import { presentationText } from './code.ts'
import { type Signed, isSignedBy, readSign1, sign1 } from './sign1.ts'

/**
 * A proof's lifetime in seconds. Long enough to reach a table and scan twice with a few seconds of clock skew, but too short to send a
 * screenshot for use at another entrance. The phone creates a new proof about every 10 seconds.
 */
export const proofSeconds = 30

/** A proof's size in bytes: header, four-byte time and signature. Constant until 2106. */
export const proofBytes = 81

const issuedAtClaim = 6

/** Builds the external data that a proof also signs: the presentation prefix and the exact bytes of the pass. */
const contextOf = (pass: Uint8Array): Bytes => {
  const prefix = new TextEncoder().encode('YGL2:')
  const context = new Uint8Array(prefix.length + pass.length)
  context.set(prefix)
  context.set(pass, prefix.length)
  return context
}

/**
 * Creates the `YGL2:…` code that the holder's phone shows. It is valid for `proofSeconds`.
 * @param holderKey the private key to which the pass is bound; it may be a non-extractable browser key
 */
export async function present(pass: Uint8Array, holderKey: CryptoKey, at: Date): Promise<string> {
  const payload = write(new Map([[issuedAtClaim, secondsOf(at)]]))
  const proof = await sign1(payload, holderKey, { context: contextOf(pass) })
  return presentationText(new Uint8Array(pass), proof)
}

export interface Proof {
  signed: Signed
  at: Date
}

/** @throws PassProblem MALFORMED */
export function readProof(bytes: Uint8Array): Proof {
  const signed = readSign1(bytes)
  const claims = must.map(read(signed.payload), 'proof')
  must.only(claims, [issuedAtClaim], 'the proof')
  return { signed, at: must.time(claims.get(issuedAtClaim), 'time of the proof') }
}

/** Checks that the holder's key signed this proof for this pass. */
export const proves = (proof: Proof, pass: Uint8Array, holder: CryptoKey): Promise<boolean> =>
  isSignedBy(proof.signed, holder, contextOf(pass))
