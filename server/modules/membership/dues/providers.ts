/** Payment providers. The platform never holds money: it writes an order, sends the member to the provider, and believes only what that has signed. */
import { timingSafeEqual } from 'node:crypto'
import { z } from 'zod'
import type { LocalizedText, Services } from '#platform'

export interface Signed {
  message: string
  signature: string
}

/** A provider's word that an order is paid. */
const Paid = z.object({ orderId: z.uuid(), fen: z.int(), reference: z.string().max(100) })
export type Paid = z.output<typeof Paid>

/** What a bank or another provider implements. Neither function may wait for another machine: both run inside a transaction. */
export interface Provider {
  code: string
  words: LocalizedText
  /** The address at which the member pays. The provider learns the order and its amount, not who pays. */
  payAt(order: { id: string; fen: number }): string
  /** What a notice says; undefined unless the provider has signed it. */
  read(notice: Signed): Paid | undefined
}

const signer = 'dues-test-provider'

/** The test provider's side: it takes no money, and signs that it has. */
export function signForTest({ secrets }: Services, paid: Paid): Signed {
  const message = JSON.stringify(paid)
  return { message, signature: secrets.lookup(signer, message).toString('hex') }
}

const forTest = ({ secrets }: Services): Provider => ({
  code: 'test',
  words: { zh: '测试支付（不扣钱）', en: 'Test payment (takes no money)' },
  payAt: ({ id, fen }) => `/dues/test-payment/${id}?fen=${fen}`,
  read({ message, signature }) {
    const given = Buffer.from(signature, 'hex')
    const isSigned = secrets.lookups(signer, message).some((right) => right.length === given.length && timingSafeEqual(right, given))
    return isSigned ? Paid.parse(JSON.parse(message)) : undefined
  },
})

/** Those this installation has. A real one is added here; the test provider exists in the demo alone. */
export const providersOf = (services: Services): Provider[] => (services.demo ? [forTest(services)] : [])
