/**
 * Checks that an encrypted ballot's length reveals nothing to an observer, and that the ballot of a 500-member branch fits the API's size
 * limit.
 */
import { exportJWK, generateKeyPair } from 'jose'
import { expect, test } from 'vitest'
import { putBallot } from '#contract/party-life/ballots'
import { grades } from '#contract/party-life/reviews'
import { buildBallotRows } from './ownLine.ts'
import { encryptBallot } from './secrecy.ts'

const people = Array.from({ length: 500 }, (_, n) => `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`)

test('encrypted ballots of a 500-member branch have the same valid length for every choice', async () => {
  const { publicKey } = await generateKeyPair('ECDH-ES', { extractable: true })
  const { x = '', y = '' } = await exportJWK(publicKey)
  const [self = '', ...others] = people
  const token = { input: 'A'.repeat(43), output: 'A'.repeat(43) }
  const lengths = new Set<number>()
  for (const grade of [...grades, null]) {
    const rows = buildBallotRows(
      others.map((memberId) => ({ memberId, grade })),
      self,
    )
    const sealed = await encryptBallot(rows, people.length, { x, y })
    expect(putBallot.body?.safeParse({ token, sealed }).success, String(grade)).toBe(true)
    lengths.add(sealed.length)
  }
  expect(lengths.size).toBe(1)
})
