/**
 * Worker thread for token cryptography, which takes about 20 ms per token and would block the event loop. Uses POPRF (RFC 9497) over
 * ristretto255, with the review as public input.
 */
import { parentPort } from 'node:worker_threads'
import { ristretto255_oprf } from '@noble/curves/ed25519.js'

/**
 * A request, using keys derived from `seed`. With `input` it computes a token, with `blinded` it evaluates a phone's request, and with
 * neither it returns the public key.
 */
export interface TokenWorkerRequest {
  seed: Uint8Array
  about: string
  blinded?: Uint8Array
  input?: Uint8Array
}
/** Undefined if the blinded value is not a group element. */
export type TokenWorkerResponse = { evaluated: Uint8Array; proof: Uint8Array } | Uint8Array | undefined

const bytes = (text: string) => new TextEncoder().encode(text)

function handleRequest({ seed, about, blinded, input }: TokenWorkerRequest): TokenWorkerResponse {
  const poprf = ristretto255_oprf.poprf(bytes(about))
  const { secretKey, publicKey } = poprf.deriveKeyPair(seed, bytes('yigongli ballot'))
  if (input !== undefined) return poprf.evaluate(secretKey, input)
  if (blinded === undefined) return publicKey
  try {
    return poprf.blindEvaluate(secretKey, blinded)
  } catch {
    return undefined
  }
}

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
parentPort?.on('message', (request: TokenWorkerRequest) => parentPort?.postMessage(handleRequest(request)))
