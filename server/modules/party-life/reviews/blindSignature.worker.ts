/**
 * The arithmetic of tokens, in a thread of its own: some twenty milliseconds for each would hold up whoever else waits for an answer.
 * POPRF of RFC 9497 over ristretto255; both sides know the review a token is about.
 */
import { parentPort } from 'node:worker_threads'
import { ristretto255_oprf } from '@noble/curves/ed25519.js'

/** What is asked of the thread, in the keys that follow from `seed`: to answer a phone, to make a token oneself, or only the public key. */
export interface Question {
  seed: Uint8Array
  about: string
  blinded?: Uint8Array
  input?: Uint8Array
}
/** Undefined when what was sent is no element of the group. */
export type Answer = { evaluated: Uint8Array; proof: Uint8Array } | Uint8Array | undefined

const bytes = (text: string) => new TextEncoder().encode(text)

function answer({ seed, about, blinded, input }: Question): Answer {
  const review = ristretto255_oprf.poprf(bytes(about))
  const { secretKey, publicKey } = review.deriveKeyPair(seed, bytes('yigongli ballot'))
  if (input !== undefined) return review.evaluate(secretKey, input)
  if (blinded === undefined) return publicKey
  try {
    return review.blindEvaluate(secretKey, blinded)
  } catch {
    return undefined
  }
}

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
parentPort?.on('message', (question: Question) => parentPort?.postMessage(answer(question)))
